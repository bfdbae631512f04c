using Aurigraph.Conformance.Transcripts;

namespace Aurigraph.Conformance.Comparison;

/// <summary>The outcome of one directive.</summary>
/// <param name="Directive">The directive.</param>
/// <param name="Answer">The actual answer.</param>
/// <param name="Verdict">Whether the answer is as expected.</param>
/// <param name="Differences">The differences or, for an unsupported directive, what is not supported.</param>
public sealed record DirectiveOutcome(Directive Directive, Answer Answer, Verdict Verdict, IReadOnlyList<string> Differences)
{
    /// <summary>Fields of the expected answer that were not compared, because the core does not have them.</summary>
    public IReadOnlyList<string> IgnoredFields { get; init; } = [];
}
