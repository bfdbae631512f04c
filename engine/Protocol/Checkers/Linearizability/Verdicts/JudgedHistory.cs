using Aurigraph.Checkers.Linearizability.Histories;

namespace Aurigraph.Checkers.Linearizability.Verdicts;

/// <summary>A history with the result of the linearizability check.</summary>
/// <param name="File">The file as the user named it.</param>
/// <param name="History">The history.</param>
/// <param name="Result">Result of the check.</param>
public sealed record JudgedHistory(string File, RecordedHistory History, LinearizabilityResult Result)
{
    /// <summary>The verdict in words.</summary>
    public string Words => Result.Verdict switch
    {
        Verdict.Linearizable => "linearizable",
        Verdict.NotLinearizable => "not linearizable",
        _ => "undecided",
    };
}
