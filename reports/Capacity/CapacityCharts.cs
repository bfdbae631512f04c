using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Maps;

namespace Aurigraph.Reports.Capacity;

/// <summary>Renders the charts of a capacity study as PNG files. Equal studies give equal bytes.</summary>
internal static class CapacityCharts
{
    /// <summary>The charts with the names of their files. Curves are numbered because their names come from the input.</summary>
    public static IEnumerable<(string Name, Chart Chart)> Of(StudyView view)
    {
        yield return ("throughput", ThroughputBars.Of(view));
        yield return ("memory-use", MemoryUse.Of(view));
        yield return ("load-finality", LoadFinalityDrawing.OfAdvice(view));
        yield return ("load-finality-planned", LoadFinalityDrawing.Of(view));
        foreach ((string name, Chart map) in Maps(view))
            yield return (name, map);
        yield return ("ladder", LadderDrawing.Of(view));
        if (view.Subject is { Capacity: { Inputs.Count: > 0, Knee: not null } } subject)
            yield return ("tornado", TornadoDrawing.Of(subject));
        if (CaseBars.Of(view) is { } cases)
            yield return ("what-if", cases);
        yield return ("memory", MemoryComparison.Of(view));
        foreach ((int index, string curve) in CurveDrawing.Names(view).Index())
            yield return (FormattableString.Invariant($"curve-{index + 1}"), CurveDrawing.Of(view, curve));
    }

    /// <summary>The maps of the featured scenario at its highest load, and of its recommended design at 70 % of its own.</summary>
    public static IEnumerable<(string Name, Chart Chart)> Maps(StudyView view)
    {
        if (view.Featured is not { Capacity: var planned, Label: var label })
            yield break;
        yield return ("map", DeploymentMap.Of(planned.Experiment, planned.AtKnee?.Result, $"{label} as planned"));
        if (view.Advice is not { Design: var design })
            yield break;
        LoadPoint? usual = design.Judged?.AtSeventyPercent;
        yield return ("map-recommended", DeploymentMap.Of(design.Experiment, usual?.Result, $"{label} as recommended"));
    }

    /// <summary>Renders all charts into a folder.</summary>
    public static void Write(string folder, StudyView view)
    {
        Directory.CreateDirectory(folder);
        foreach ((string name, Chart chart) in Of(view))
            File.WriteAllBytes(Path.Combine(folder, name + ".png"), ChartFiles.Png(() => ChartPainter.Of(chart)));
    }
}
