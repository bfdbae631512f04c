using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;

namespace Aurigraph.Studies.Planning;

/// <summary>The folder of <c>plan --out</c>: a scenario for each design, a page, the bill and the JSON document.
/// Other files stay.</summary>
/// <param name="path">The folder.</param>
/// <param name="scenario">The scenario that the designs come from.</param>
public sealed class PlanFolder(string path, LoadedScenario scenario)
{
    private const string Nearest = "nearest";

    private static IEnumerable<string> Names => Enum.GetValues<PlanAim>().Select(DesignWords.Key).Append(Nearest);

    private string Page => Path.Combine(path, "plan.html");

    private string Bill => Path.Combine(path, BillDocument.FileName);

    private string Document => Path.Combine(path, "plan.json");

    /// <summary>Checks that writing would succeed and would replace only what an earlier search wrote.</summary>
    /// <exception cref="IOException">It would not.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write there.</exception>
    public void Prepare()
    {
        if (Names.Select(FileOf).FirstOrDefault(f => Path.GetFullPath(f) == Path.GetFullPath(scenario.File)) is { } input)
            throw new IOException($"{input} is the scenario itself");
        bool isNew = !Directory.Exists(path);
        AtomicFile.CreateWritableFolder(path);
        if (isNew)
        {
            Directory.Delete(path);
            return;
        }
        foreach (string name in Names)
            AtomicFile.EnsureReplaceable(FileOf(name), DesignFile.Mark);
        AtomicFile.EnsureReplaceable(Page, PlanReport.Mark);
        AtomicFile.EnsureReplaceable(Bill, BillDocument.Mark);
        AtomicFile.EnsureReplaceable(Document, PlanDocument.Schema);
    }

    /// <summary>Writes the files, removes the designs of an earlier search, and returns the paths.</summary>
    /// <param name="answer">What the search found.</param>
    /// <param name="target">The target as the user wrote it.</param>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public IReadOnlyList<string> Write(PlanAnswer answer, string target)
    {
        var designs = answer.Designs.ToDictionary(d => DesignWords.Key(d.Aims[0]), StringComparer.Ordinal);
        if (answer.Nearest is { } nearest)
            designs[Nearest] = nearest;
        if (answer.Order is { } order && (order.Qualifies || answer.Nearest is null))
            designs[NameOf(order)] = order.Design;
        AtomicFile.CreateWritableFolder(path);
        foreach (string name in Names)
        {
            if (designs.TryGetValue(name, out Plan? design))
                AtomicFile.Replace(FileOf(name), DesignFile.Text(scenario, design, name, FileOf(name)));
            else
                File.Delete(FileOf(name));
        }
        AtomicFile.Replace(Page, HtmlWriter.Page(PlanReport.Of(answer, target)));
        AtomicFile.Replace(Document, PlanDocument.Text(answer, target));
        string[] written = [.. Names.Where(designs.ContainsKey).Select(FileOf), Page, Document];
        if (answer.Order is null)
        {
            File.Delete(Bill);
            return written;
        }
        AtomicFile.Replace(Bill, BillDocument.Table(answer.Order.Design.Bill));
        return [.. written, Bill];
    }

    /// <summary>The path of the scenario of a recommendation. A design that does not qualify is not called recommended.</summary>
    public string FileOf(Order order) => FileOf(NameOf(order));

    private static string NameOf(Order order) => order.Qualifies ? DesignWords.Key(PlanAim.Recommended) : Nearest;

    private string FileOf(string name) => Path.Combine(path, $"{name}.yaml");
}
