namespace Aurigraph.Conformance.Comparison;

/// <summary>The outcome of one transcript.</summary>
/// <param name="File">The file name, as given.</param>
/// <param name="Directives">The outcomes of the directives, in order.</param>
public sealed record FileOutcome(string File, IReadOnlyList<DirectiveOutcome> Directives)
{
    /// <summary>Whether all answers are as expected and every directive is supported.</summary>
    public bool Passes => Directives.All(d => d.Verdict == Verdict.Pass);

    /// <summary>Whether any answer differs.</summary>
    public bool Differs => Directives.Any(d => d.Verdict == Verdict.Differs);

    /// <summary>Fields of expected answers that were not compared, because the core does not have them.</summary>
    public IReadOnlyList<string> IgnoredFields => [.. Directives.SelectMany(d => d.IgnoredFields).Distinct(StringComparer.Ordinal)];

    /// <summary>Returns the totals of a level.</summary>
    public LevelTotals Totals(Level level)
    {
        var ofLevel = Directives.Where(d => d.Answer.Level == level).ToList();
        return new LevelTotals(
            ofLevel.Count(d => d.Verdict == Verdict.Pass), ofLevel.Count, ofLevel.Count(d => d.Verdict == Verdict.Unsupported));
    }
}
