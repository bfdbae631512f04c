using Aurigraph.Measurement.Learning;

namespace Aurigraph.Reports.Learning;

/// <summary>A figure that is measured and projected over time.</summary>
/// <param name="Key">Its name in <see cref="PastError.Figure"/>.</param>
/// <param name="Name">Its name within a sentence.</param>
/// <param name="Drawn">What its chart shows, with the unit.</param>
/// <param name="Of">Its value in that unit; null if it is unknown.</param>
internal sealed record LearnedFigure(string Key, string Name, string Drawn, Func<StepFigures, double?> Of)
{
    public static IReadOnlyList<LearnedFigure> All { get; } =
    [
        new("tps", "TPS", "Final transactions per second", step => step.Tps),
        new("finality", "finality", "Mean finality, ms", step => step.FinalityMs),
        new("cpu", "CPU time", "CPU time of all nodes, cores", step => step.Cores),
        new("memory", "memory", "Memory of all containers, GB", step => step.MemoryBytes / 1e9),
    ];

    /// <summary>Its name at the start of a sentence.</summary>
    public string Title => char.ToUpperInvariant(Name[0]) + Name[1..];

    /// <summary>The figure that an error is about.</summary>
    public static LearnedFigure For(PastError error) => All.Single(figure => figure.Key == error.Figure);
}
