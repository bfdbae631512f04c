using Aurigraph.Experiment;
using Aurigraph.Scenarios.Compose;
using Aurigraph.Scenarios.Drafts;

namespace Aurigraph.Scenarios.Tests.Compose;

/// <summary>A Compose project in a temporary folder.</summary>
internal sealed class ComposeFolder : IDisposable
{
    /// <summary>Writes <c>compose.yaml</c>. A line <c>== NAME</c> starts another file.</summary>
    public ComposeFolder(string files)
    {
        foreach (string file in $"compose.yaml\n{files}".ReplaceLineEndings("\n").Split("\n== "))
        {
            string[] parts = file.Split('\n', 2);
            Write(parts[0], parts[1] + "\n");
        }
    }

    public string Root { get; } = Directory.CreateTempSubdirectory("aurigraph-compose-").FullName;

    public string this[string name] => Path.Combine(Root, name);

    /// <summary>The containers of a draft, such as <c>3 Validator 2 1024</c>: count, role, cores and MiB.</summary>
    public static string Summary(ScenarioDraft draft) => string.Join("; ", draft.Containers
        .Where(c => c.Origin?.StartsWith("added", StringComparison.Ordinal) != true)
        .Select(c => $"{c.Count}{(c.Nodes > 1 ? $"x{c.Nodes}" : "")} {c.Role} {c.Cores} {c.Memory.Bytes >> 20}")
        .Order(StringComparer.Ordinal));

    public static ExperimentDefinition Valid(string scenario)
    {
        ScenarioReading reading = ScenarioReader.ReadText(scenario, "mine.yaml");
        Assert.True(reading.IsValid, $"{string.Join('\n', reading.Errors)}\n{scenario}");
        return reading.Experiment;
    }

    public void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[name])!);
        File.WriteAllText(this[name], text);
    }

    public ScenarioDraft Read(params string[] names) =>
        ComposeDraft.Read(new([.. names.DefaultIfEmpty("compose.yaml").Select(n => this[n])]), new("mine"));

    public string Error() => Assert.Throws<ComposeException>(() => Read()).Message;

    public void Dispose() => Directory.Delete(Root, recursive: true);
}
