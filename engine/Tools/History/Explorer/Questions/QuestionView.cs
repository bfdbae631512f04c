using Aurigraph.History.Explorer.Runs;
using Aurigraph.Reports.Capacity;

namespace Aurigraph.History.Explorer.Questions;

/// <summary>A question as browsers see it.</summary>
/// <param name="Id">Its number, from 1.</param>
/// <param name="Request">What was asked.</param>
/// <param name="State">Its state.</param>
internal sealed record QuestionView(int Id, QuestionRequest Request, RunState State)
{
    /// <summary>The calculated bound, transactions per second; 0 if the scenario does not fit its memory. Null if the question is not
    /// valid, or if nothing limits the rate.</summary>
    public double? BoundTps { get; init; }

    /// <summary>The command that gives the same answer; null if the question is not valid.</summary>
    public string? Command { get; init; }

    /// <summary>Why the question failed; otherwise null.</summary>
    public string? Error { get; init; }

    /// <summary>What the simulations found; null until the question is done.</summary>
    public CaseAnswer? Answer { get; init; }
}
