namespace Aurigraph.Capacity.Study;

/// <summary>A figure for a knee that is known before its study ends.</summary>
/// <param name="Scenario">Name of the scenario.</param>
/// <param name="Tps">Transactions per second; finite and not negative.</param>
/// <param name="Basis">Where the figure comes from.</param>
public sealed record EarlyKnee(string Scenario, double Tps, KneeBasis Basis)
{
    /// <summary>The basis as people and programs read it: <c>calculated</c> or <c>simulated</c>.</summary>
    public string BasisName => Basis == KneeBasis.Calculated ? "calculated" : "simulated";
}

/// <summary>Where a figure for a knee comes from.</summary>
public enum KneeBasis
{
    /// <summary>The ceilings, without a simulation.</summary>
    Calculated,

    /// <summary>A simulation.</summary>
    Simulated,
}
