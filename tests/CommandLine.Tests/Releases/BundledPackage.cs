using System.Reflection;
using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace Aurigraph.CommandLine.Tests.Releases;

/// <summary>A package with files that the program ships, as NuGet has unpacked it.</summary>
internal sealed record BundledPackage(string Id, string Version)
{
    private static readonly string Packages = typeof(BundledPackage).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(a => a.Key == "NuGetPackageRoot").Value!;

    private static readonly JsonObject Loaded =
        JsonNode.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "aurigraph-sim.deps.json")))!["libraries"]!.AsObject();

    /// <summary>The packages of the program's lock file that have libraries, or through which the program loads others. Analyzers and
    /// build tools are neither.</summary>
    public static IReadOnlyList<BundledPackage> All { get; } =
    [
        .. JsonNode.Parse(File.ReadAllText(RepositoryFolder.PathOf("scenarios/CommandLine/packages.lock.json")))!["dependencies"]!
            .AsObject().First().Value!.AsObject().Where(entry => (string?)entry.Value!["type"] != "Project")
            .Select(entry => new BundledPackage(entry.Key, (string)entry.Value!["resolved"]!))
            .Where(package => package.Files.Any(file => file.Split('/')[0] is "lib" or "runtimes")
                || Loaded.ContainsKey($"{package.Id}/{package.Version}"))
            .OrderBy(package => package.Id, StringComparer.OrdinalIgnoreCase),
    ];

    /// <summary>Its licence as an SPDX expression; null if it names none.</summary>
    public string? Licence => Element("license") is { } stated && (string?)stated.Attribute("type") == "expression" ? stated.Value : null;

    public string Copyright => Element("copyright")?.Value ?? Element("authors")!.Value;

    public bool HasNativeLibraries => Files.Any(file => file.Contains("/native/", StringComparison.Ordinal));

    /// <summary>The licence files that it contains.</summary>
    public IEnumerable<string> LicenceTexts => Texts("license");

    /// <summary>Its notices about the software that it contains in turn.</summary>
    public IEnumerable<string> NoticeTexts => Texts("notice");

    private string Folder => Path.Combine(Packages, Id.ToLowerInvariant(), Version);

    private IEnumerable<string> Files => Directory.EnumerateFiles(Folder, "*", SearchOption.AllDirectories)
        .Select(file => Path.GetRelativePath(Folder, file).Replace('\\', '/')).Order(StringComparer.Ordinal);

    private XElement? Element(string name) =>
        XDocument.Load(Path.Combine(Folder, $"{Id.ToLowerInvariant()}.nuspec")).Descendants().FirstOrDefault(e => e.Name.LocalName == name);

    private IEnumerable<string> Texts(string word) => Files
        .Where(file => Path.GetFileName(file).Contains(word, StringComparison.OrdinalIgnoreCase))
        .Select(file => File.ReadAllText(Path.Combine(Folder, file)));
}
