using Aurigraph.Reports.Rehearsal;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>The findings of a step, and the requirements it did not meet.</summary>
/// <param name="found">Short description of the findings.</param>
public sealed class StepFindings(string found)
{
    private readonly List<string> _missing = [];
    private string? _reason;

    /// <summary>Creates the findings of a skipped step.</summary>
    /// <param name="reason">Why it was skipped.</param>
    public static StepFindings Skipped(string reason) => new("") { _reason = reason };

    /// <summary>Adds a requirement.</summary>
    /// <param name="holds">Whether it is met.</param>
    /// <param name="otherwise">The problem to report if it is not met.</param>
    public StepFindings Asks(bool holds, string otherwise)
    {
        if (!holds)
            _missing.Add(otherwise);
        return this;
    }

    /// <summary>Creates the step with its verdict. Problems come first in its text.</summary>
    public RehearsalStep As(StepKind kind, string name)
    {
        if (_reason is not null)
            return new RehearsalStep(kind, name, StepVerdict.Skipped, _reason);
        string text = string.Join("; ", _missing.Append(found).Where(t => t.Length > 0));
        return new RehearsalStep(kind, name, _missing.Count == 0 ? StepVerdict.Passed : StepVerdict.Failed, text);
    }
}
