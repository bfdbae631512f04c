namespace Aurigraph.Scenarios.Tables;

/// <summary>How surely a word of a heading is a unit, and not part of a name.</summary>
internal enum Certainty
{
    /// <summary>It is part of a name, as in <c>us-east-1</c>.</summary>
    Name,

    /// <summary>It is rather part of a name, as in <c>rtt_us_oslo</c>.</summary>
    Unlikely,

    /// <summary>It is rather a unit, as in <c>latency_commit_us</c>.</summary>
    Likely,

    /// <summary>It is a unit, as in <c>rtt_us</c>.</summary>
    Sure,

    /// <summary>It has brackets of its own, so no other word is the unit.</summary>
    Bracketed,
}
