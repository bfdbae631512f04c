using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;

namespace Aurigraph.Studies.Planning;

/// <summary>The folder of <c>plan --out</c>: a scenario for each design, a page and the JSON document. Other files stay.</summary>
/// <param name="path">The folder.</param>
/// <param name="scenario">The scenario that the designs come from.</param>
public sealed class PlanFolder(string path, LoadedScenario scenario)
{
    private const string Nearest = "nearest";

    private static IEnumerable<string> Names => Enum.GetValues<PlanAim>().Select(DesignWords.Key).Append(Nearest);

    private string Page => Path.Combine(path, "plan.html");

    private string Document => Path.Combine(path, "plan.json");

    /// <summary>Checks that writing would succeed and would replace only what an earlier search wrote. Creates the folder.</summary>
    /// <exception cref="IOException">It would not.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write there.</exception>
    public void Prepare()
    {
        if (Names.Select(FileOf).FirstOrDefault(f => Path.GetFullPath(f) == Path.GetFullPath(scenario.File)) is { } input)
            throw new IOException($"{input} is the scenario itself");
        AtomicFile.CreateWritableFolder(path);
        foreach (string name in Names)
            AtomicFile.EnsureReplaceable(FileOf(name), DesignFile.Mark);
        AtomicFile.EnsureReplaceable(Page, PlanReport.Mark);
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
        foreach (string name in Names)
        {
            if (designs.TryGetValue(name, out Plan? design))
                AtomicFile.Replace(FileOf(name), DesignFile.Text(DesignFile.Read(scenario, design, name), FileOf(name)));
            else
                File.Delete(FileOf(name));
        }
        AtomicFile.Replace(Page, HtmlWriter.Page(PlanReport.Of(answer, target)));
        AtomicFile.Replace(Document, PlanDocument.Text(answer, target));
        return [.. Names.Where(designs.ContainsKey).Select(FileOf), Page, Document];
    }

    private string FileOf(string name) => Path.Combine(path, $"{name}.yaml");
}
