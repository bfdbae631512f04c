using Aurigraph.Measurement;
using Aurigraph.Reports.Workloads;

namespace Aurigraph.Fuzzing;

/// <summary>What became of the calls of the user's application in some seeds. A call that never takes effect breaks no property, so a
/// campaign without failures says nothing about it.</summary>
/// <param name="Outcomes">The counts of each kind, without changed calls; empty without an application.</param>
/// <param name="Failure">The warning of the lowest seed in which a call has failed; null if none has.</param>
/// <param name="Seed">That seed.</param>
internal sealed record ApplicationCalls(IReadOnlyList<KindOutcomes> Outcomes, Warning? Failure, ulong Seed)
{
    public static ApplicationCalls None { get; } = new([], Failure: null, Seed: 0);

    /// <summary>The number of further calls, which clients had changed.</summary>
    public long Changed { get; init; }

    /// <summary>Warnings that concern the application as a whole, and no single seed.</summary>
    public IReadOnlyList<Warning> OfCampaign { get; init; } = [];

    public IEnumerable<Warning> Warnings
    {
        get
        {
            foreach (Warning warning in OfCampaign)
                yield return warning;
            if (Failure is not null)
                yield return Failure with { Text = FormattableString.Invariant($"With seed {Seed}, {Failure.Text}") };
            if (OutcomeWords.NoEffect(Outcomes) is { } idle)
                yield return idle;
        }
    }

    /// <summary>These calls together with the calls of other seeds. The order of the seeds does not matter.</summary>
    public ApplicationCalls With(ApplicationCalls other)
    {
        bool isFirst = Failure is not null && (other.Failure is null || Seed <= other.Seed);
        return (isFirst ? this : other) with
        {
            Outcomes = KindOutcomes.Joined(Outcomes.Concat(other.Outcomes)),
            Changed = Changed + other.Changed,
        };
    }
}
