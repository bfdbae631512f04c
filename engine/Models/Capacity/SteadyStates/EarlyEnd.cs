namespace Aurigraph.Capacity.SteadyStates;

/// <summary>When a run may end before its window does, because it has shown what it was started for. Its result is then partial.</summary>
public enum EarlyEnd
{
    /// <summary>It runs to its end.</summary>
    Never,

    /// <summary>So many transactions were refused or late that the load is not sustained.</summary>
    Hopeless,

    /// <summary>The network keeps up with the load, or commits at a steady rate below it.</summary>
    Measured,

    /// <summary>Transactions become final again after a fault.</summary>
    Recovered,
}
