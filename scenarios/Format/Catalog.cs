using System.Reflection;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>The scenarios and parts that come with the program, or those in a folder with the same layout.</summary>
public sealed class Catalog
{
    private const string Prefix = "catalog/";
    private readonly Func<string, string?> _read;
    private readonly IReadOnlyList<string> _files;

    private Catalog(IReadOnlyList<string> files, Func<string, string?> read)
    {
        (_files, _read) = (files, read);
    }

    /// <summary>The catalog that is built into the program.</summary>
    public static Catalog BuiltIn { get; } = FromResources(typeof(Catalog).Assembly);

    /// <summary>Reads a folder that holds scenarios and the folders <c>deployments</c>, <c>networks</c>, <c>costs</c> and
    /// <c>claims</c>.</summary>
    /// <exception cref="DirectoryNotFoundException">The folder does not exist.</exception>
    public static Catalog FromFolder(string path)
    {
        var files = Directory.EnumerateFiles(path, "*", SearchOption.AllDirectories)
            .Select(f => Path.GetRelativePath(path, f).Replace('\\', '/'))
            .Order(StringComparer.Ordinal).ToList();
        return new Catalog(files,
            name => files.Contains(name) ? InputFile.ReadText(Path.Combine(path, name), PartFiles.MaxBytes) : null);
    }

    /// <summary>All scenarios with their descriptions, sorted by name.</summary>
    public IReadOnlyList<CatalogScenario> Scenarios() =>
        [.. Names("").Select(name => new CatalogScenario(name, Description(Find("", name)!)))];

    /// <summary>The text of a scenario; null if there is none with this name.</summary>
    public string? Scenario(string name) => Find("", name);

    /// <summary>The sorted names of all parts of a kind: <c>deployments</c>, <c>networks</c>, <c>costs</c> or <c>claims</c>.</summary>
    public IReadOnlyList<string> Parts(string kind) => Names(kind);

    /// <summary>The sorted names of the YAML files in a folder, without extension.</summary>
    internal IReadOnlyList<string> Names(string folder) =>
        [.. _files.Where(f => f.EndsWith(".yaml", StringComparison.Ordinal) && (Path.GetDirectoryName(f) ?? "") == folder)
            .Select(f => Path.GetFileNameWithoutExtension(f)!).Order(StringComparer.Ordinal)];

    /// <summary>The text of a named file in a folder; null if there is none.</summary>
    internal string? Find(string folder, string name) =>
        Names(folder).Contains(name) ? FindFile(folder.Length == 0 ? $"{name}.yaml" : $"{folder}/{name}.yaml") : null;

    /// <summary>The text of the file at a path within the catalog; null if there is none.</summary>
    internal string? FindFile(string path) => _files.Contains(path) ? _read(path) : null;

    /// <summary>This catalog with another text in one of its files.</summary>
    internal Catalog With(string path, string text) => new(_files, file => file == path ? text : _read(file));

    private static Catalog FromResources(Assembly assembly)
    {
        Dictionary<string, string> resources = [];
        foreach (string resource in assembly.GetManifestResourceNames())
        {
            string name = resource.Replace('\\', '/');
            if (name.StartsWith(Prefix, StringComparison.Ordinal))
                resources[name[Prefix.Length..]] = resource;
        }
        return new Catalog([.. resources.Keys.Order(StringComparer.Ordinal)], name =>
        {
            using StreamReader reader = new(assembly.GetManifestResourceStream(resources[name])!);
            return reader.ReadToEnd();
        });
    }

    private static string Description(string text) =>
        YamlTree.Load(text, new SourceFile("catalog", null), new ScenarioErrors()) is MappingNode map
            && map.Find("description") is ScalarNode description
            ? description.Text.Trim() : "";
}
