namespace Aurigraph.Conformance.Comparison;

/// <summary>The verdict on a directive.</summary>
public enum Verdict
{
    /// <summary>The answer is as expected.</summary>
    Pass,

    /// <summary>The answer differs.</summary>
    Differs,

    /// <summary>The command or one of its arguments is not supported.</summary>
    Unsupported,
}
