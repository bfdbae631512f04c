using System.Text;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Sweeps;

/// <summary>Writes the files of a sweep. Equal results give equal bytes.</summary>
public static class SweepReport
{
    /// <summary>Name of the page.</summary>
    public const string Page = "report.html";

    private const string Marker = "sweep.json";

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>The report of a sweep.</summary>
    /// <param name="result">The sweep.</param>
    /// <param name="folder">The folder of its files.</param>
    public static Report Of(SweepResult result, string folder) => new("sweep", SweepText.Verdict(result), result.Caveats)
    {
        Title = $"Sweep {result.Plan.Name}",
        Subjects = [new(result.Plan.Name), new(result.Build)],
        Lead = result.Plan.Description.Length > 0 ? [Prose.Beneath(result.Plan.Description)] : [],
        Body = SweepPage.Body(result),
        Summary = SweepText.Summary(result, Path.Combine(folder, Page)),
        Assets = new PageAssets("capacity.css", "sweep.css"),
    };

    /// <summary>Checks in advance that the files can be written.</summary>
    /// <exception cref="ReportFolderException">The files cannot be written.</exception>
    public static void EnsureWritable(string folder) => ReportFolder.EnsureWritable(folder, Marker);

    /// <summary>Writes all files to a temporary folder, which then replaces the target completely.</summary>
    /// <exception cref="ReportFolderException">The folder cannot be written, or contains something else.</exception>
    public static void Write(string folder, SweepResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        ReportFolder.Replace(folder, into =>
        {
            File.WriteAllText(Path.Combine(into, Marker), SweepDocument.Text(result), Utf8);
            File.WriteAllText(Path.Combine(into, "sweep.csv"), SweepCsv.Text(result), Utf8);
            File.WriteAllText(Path.Combine(into, Page), HtmlWriter.Page(Of(result, folder)), Utf8);
            using FileStream table = File.Create(Path.Combine(into, "sweep.parquet"));
            SweepParquet.WriteAsync(result, table).GetAwaiter().GetResult();
        }, Marker);
    }
}
