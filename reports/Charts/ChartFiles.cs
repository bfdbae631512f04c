using System.Text;
using System.Text.RegularExpressions;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Maps;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.TimeCharts;
using ScottPlot;
using SkiaSharp;

namespace Aurigraph.Reports.Charts;

/// <summary>Renders the charts of a run as files. Equal results give equal bytes.</summary>
internal static partial class ChartFiles
{
    /// <summary>Names of the charts, without extension.</summary>
    public static readonly string[] Names = ["throughput", "resources", "finality", "memory", "utilisation", "leaders", "map"];

    // The chart library counts clip paths per process and is not thread-safe.
    private static readonly Lock Rendering = new();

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

    /// <summary>Renders one chart of a run as PNG.</summary>
    public static byte[] Png(string name, RunResult result, ExperimentDefinition experiment) => Png(() => Draw(name, result, experiment));

    /// <summary>Renders a picture as PNG, at twice its size for sharp text.</summary>
    public static byte[] Png(Func<Picture> draw)
    {
        using SKImage image = Image(draw);
        using SKPixmap drawn = image.PeekPixels();
        // The background is opaque, so dividing each pixel by its opacity would change nothing, and take most of the encoder's time.
        using SKPixmap pixels = drawn.WithAlphaType(SKAlphaType.Unpremul);
        // By default the encoder tries five filters on each row, which gains nothing on flat colours.
        using SKData data = pixels.Encode(new SKPngEncoderOptions(SKPngEncoderFilterFlags.None, zLibLevel: 3))
            ?? throw new InvalidOperationException("A chart cannot be encoded as PNG.");
        return data.ToArray();
    }

    private static SKImage Image(Func<Picture> draw)
    {
        lock (Rendering)
        {
            Picture picture = draw();
            using var surface = SKSurface.Create(new SKImageInfo(Picture.Width * 2, picture.Height * 2));
            surface.Canvas.Clear(SKColors.White);
            picture.Paint(surface.Canvas, 2);
            return surface.Snapshot();
        }
    }

    /// <summary>Renders one chart as SVG. Its text remains text, with the reader's sans serif as fallback.</summary>
    public static string Svg(string name, RunResult result, ExperimentDefinition experiment)
    {
        lock (Rendering)
        {
            Picture picture = Draw(name, result, experiment);
            using MemoryStream svg = new();
            using (SKCanvas canvas = SKSvgCanvas.Create(new SKRect(0, 0, Picture.Width, picture.Height), svg))
            {
                canvas.Clear(SKColors.White);
                picture.Paint(canvas, 1);
            }
            return Normalise(Encoding.UTF8.GetString(svg.ToArray()), name);
        }
    }

    /// <summary>Plots of equal height below one another. Painting disposes them.</summary>
    private static Picture Stack(IReadOnlyList<Plot> plots, int height) => new(height * plots.Count, (canvas, scale) =>
    {
        for (int i = 0; i < plots.Count; i++)
        {
            using Plot plot = plots[i];
            plot.ScaleFactor = scale;
            plot.RenderManager.ClearCanvasBeforeEachRender = false;
            // The first rendering of a plot draws everything twice, because it finds the layout. An SVG file would contain both.
            if (scale == 1)
                plot.RenderInMemory(Picture.Width, height);
            canvas.Save();
            canvas.Translate(0, height * scale * i);
            plot.Render(canvas, Picture.Width * scale, height * scale);
            canvas.Restore();
        }
    });

    private static Picture Draw(string name, RunResult result, ExperimentDefinition experiment) => name switch
    {
        "throughput" => Stack(TimeChartFile.Draw(TransactionPanels.Of(result, experiment), Findings.Throughput(result)), 210),
        "resources" =>
            Stack(TimeChartFile.Draw(ResourcePanels.Of(result, experiment), FirstFull.Sentence(result, experiment).TrimEnd('.')), 210),
        "finality" => ChartPainter.Of(FinalityCurveDrawing.Of(result, experiment)),
        "memory" => ChartPainter.Of(MemoryDrawing.Of(result)),
        "map" => ChartPainter.Of(DeploymentMap.OfRun(result, experiment)),
        "utilisation" =>
            Stack([UtilisationChart.Draw(result)], 150 + 34 * Math.Clamp(result.Containers.Count, 2, UtilisationChart.ContainersMax)),
        "leaders" => Stack([LeaderChart.Draw(result, experiment)],
            150 + 34 * Math.Clamp(result.Leaders.Select(l => l.Leader).Distinct().Count(), 1, 24)),
        _ => throw new ArgumentOutOfRangeException(nameof(name), name, $"Charts are {string.Join(", ", Names)}."),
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

    [GeneratedRegex("\\sid=\"(?<id>[^\"]+)\"", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex IdAttribute();

    [GeneratedRegex("(?<before>\\sid=\"|url\\(#|href=\"#)(?<id>[^\")]+)(?<after>\"|\\))",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex IdReference();
}
