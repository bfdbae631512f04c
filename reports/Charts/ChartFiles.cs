using System.Text;
using System.Text.RegularExpressions;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.TimeCharts;
using ScottPlot;
using SkiaSharp;

namespace Aurigraph.Reports.Charts;

/// <summary>Renders the charts of a run as files. Equal results give equal bytes.</summary>
internal static partial class ChartFiles
{
    /// <summary>Names of the charts, without extension.</summary>
    public static readonly string[] Names = ["throughput", "resources", "finality", "memory", "utilisation", "leaders"];

    private const int Width = 1_000;

    // The chart library counts clip paths per process and is not thread-safe.
    internal static readonly Lock Rendering = new();

    /// <summary>Renders each chart as PNG and as SVG into a folder.</summary>
    public static void Write(string folder, RunResult result, ExperimentDefinition experiment)
    {
        Directory.CreateDirectory(folder);
        // One chart is compressed while the next is drawn.
        byte[][] pictures = new byte[Names.Length][];
        Parallel.For(0, Names.Length, new ParallelOptions { MaxDegreeOfParallelism = 2 },
            i => pictures[i] = Png(Names[i], result, experiment));
        foreach ((string name, byte[] picture) in Names.Zip(pictures))
        {
            File.WriteAllBytes(Path.Combine(folder, name + ".png"), picture);
            File.WriteAllText(Path.Combine(folder, name + ".svg"), Svg(name, result, experiment));
        }
    }

    /// <summary>Renders one chart as PNG, at twice its size for sharp text.</summary>
    public static byte[] Png(string name, RunResult result, ExperimentDefinition experiment)
    {
        using SKImage image = Picture(name, result, experiment);
        using SKPixmap pixels = image.PeekPixels();
        // By default the encoder tries five filters on each row, which gains nothing on flat colours.
        using SKData data = pixels.Encode(new SKPngEncoderOptions(SKPngEncoderFilterFlags.None, zLibLevel: 3))
            ?? throw new InvalidOperationException($"The chart {name} cannot be encoded as PNG.");
        return data.ToArray();
    }

    private static SKImage Picture(string name, RunResult result, ExperimentDefinition experiment)
    {
        lock (Rendering)
        {
            IReadOnlyList<Plot> plots = Draw(name, result, experiment);
            int height = Height(name, result);
            using var surface = SKSurface.Create(new SKImageInfo(Width * 2, height * 2 * plots.Count));
            Stack(surface.Canvas, plots, Width * 2, height * 2, scale: 2);
            return surface.Snapshot();
        }
    }

    /// <summary>Renders one chart as SVG. Its text remains text, with the reader's sans serif as fallback.</summary>
    public static string Svg(string name, RunResult result, ExperimentDefinition experiment)
    {
        lock (Rendering)
        {
            IReadOnlyList<Plot> plots = Draw(name, result, experiment);
            int height = Height(name, result);
            using MemoryStream svg = new();
            using (SKCanvas canvas = SKSvgCanvas.Create(new SKRect(0, 0, Width, height * plots.Count), svg))
                Stack(canvas, plots, Width, height, scale: 1);
            return Normalise(Encoding.UTF8.GetString(svg.ToArray()), name);
        }
    }

    /// <summary>Renders plots of equal height below one another, and disposes them.</summary>
    private static void Stack(SKCanvas canvas, IReadOnlyList<Plot> plots, int width, int height, double scale)
    {
        canvas.Clear(SKColors.White);
        for (int i = 0; i < plots.Count; i++)
        {
            using Plot plot = plots[i];
            plot.ScaleFactor = scale;
            plot.RenderManager.ClearCanvasBeforeEachRender = false;
            // The first rendering of a plot draws everything twice, because it finds the layout. An SVG file would contain both.
            if (scale == 1)
                plot.RenderInMemory(width, height);
            canvas.Save();
            canvas.Translate(0, height * i);
            plot.Render(canvas, width, height);
            canvas.Restore();
        }
    }

    private static IReadOnlyList<Plot> Draw(string name, RunResult result, ExperimentDefinition experiment) => name switch
    {
        "throughput" => TimeChartFile.Draw(TransactionPanels.Of(result, experiment), Findings.Throughput(result)),
        "resources" => TimeChartFile.Draw(ResourcePanels.Of(result, experiment), FirstFull.Sentence(result, experiment).TrimEnd('.')),
        "finality" => [FinalityChart.Draw(result)],
        "memory" => [MemoryChart.Draw(result)],
        "utilisation" => [UtilisationChart.Draw(result)],
        "leaders" => [LeaderChart.Draw(result, experiment)],
        _ => throw new ArgumentOutOfRangeException(nameof(name), name, $"Charts are {string.Join(", ", Names)}."),
    };

    private static int Height(string name, RunResult result) => name switch
    {
        "throughput" or "resources" => 210,
        "memory" or "utilisation" => 150 + 34 * Math.Clamp(result.Containers.Count, 2, MemoryChart.ContainersMax),
        "leaders" => 150 + 34 * Math.Clamp(result.Leaders.Select(l => l.Leader).Distinct().Count(), 1, 24),
        _ => 480,
    };

    // Numbers the IDs in order of appearance and prefixes them with the name of the chart, so that a page can contain several charts.
    private static string Normalise(string svg, string name)
    {
        Dictionary<string, string> ids = new(StringComparer.Ordinal);
        foreach (Match match in IdAttribute().Matches(svg))
            ids.TryAdd(match.Groups["id"].Value, $"{name}-{ids.Count + 1}");
        string text = IdReference().Replace(svg, match => ids.TryGetValue(match.Groups["id"].Value, out string? id)
            ? match.Groups["before"].Value + id + match.Groups["after"].Value : match.Value);
        return text.Replace($"font-family=\"{EmbeddedFont.Family}\"", $"font-family=\"{EmbeddedFont.Family}, system-ui, sans-serif\"",
            StringComparison.Ordinal).ReplaceLineEndings("\n");
    }

    [GeneratedRegex("\\sid=\"(?<id>[^\"]+)\"", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex IdAttribute();

    [GeneratedRegex("(?<before>\\sid=\"|url\\(#|href=\"#)(?<id>[^\")]+)(?<after>\"|\\))",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex IdReference();
}
