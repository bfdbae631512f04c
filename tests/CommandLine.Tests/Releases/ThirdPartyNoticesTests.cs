using System.Text.Json.Nodes;
using System.Xml.Linq;
using Aurigraph.CommandLine.Tests.Documentation;

namespace Aurigraph.CommandLine.Tests.Releases;

/// <summary>The notices follow the packages that the program bundles. <c>AURIGRAPH_APPROVE=1</c> writes them. The folder Licences has what
/// packages lack: the standard text of a licence under its SPDX name, and the notices of a package under its ID.</summary>
public sealed class ThirdPartyNoticesTests
{
    private const string Notices = "THIRD-PARTY-NOTICES.txt";
    private const string Licences = "tests/CommandLine.Tests/Releases/Licences";
    private const string Apache = "Apache-2.0";

    private const string Preface = """
        Third-party notices of Aurigraph.Sim

        The program aurigraph-sim contains the software below, as a .NET tool, as an image and as a single file. A build for one platform
        leaves out some of it. The package Aurigraph.Sim.Testing contains only Inter and uPlot, and gets its other libraries from NuGet.

        The single file also contains .NET and ASP.NET Core, which are under the MIT License, copyright .NET Foundation and Contributors.
        Their notices are those of System.IO.Hashing and Microsoft.AspNetCore.OpenApi, which are built from the same sources.

        Each entry has a name, a version, a licence, a copyright line, and the numbers of its texts. The texts follow the entries.

        """;

    [Fact]
    public void Every_bundled_package_has_its_notice()
    {
        List<string> texts = [], lines = [.. Preface.Split('\n')];
        void Add(string entry, IEnumerable<string> own)
        {
            string[] plain = [.. own.Select(Plain)];
            texts.AddRange([.. plain.Except(texts)]);
            lines.AddRange([.. entry.Split('\n'), $"    texts: {string.Join(", ", plain.Select(text => texts.IndexOf(text) + 1))}"]);
        }

        Add("Inter (fonts)", [Read("reports/Fonts/LICENSE-Inter.txt")]);
        Add("uPlot", [Read("reports/UPlot/LICENSE-uPlot.txt")]);
        foreach (BundledPackage package in BundledPackage.All)
            Add($"{package.Id} {package.Version}\n    {package.Licence ?? "see its text"}; {package.Copyright}", TextsOf(package));
        lines.AddRange(texts.SelectMany((text, i) => (string[])["", $"======== Text {i + 1} ========", "", .. text.Split('\n')]));

        new ReferencePage(Notices).Is(lines);
    }

    [Fact]
    public void The_program_has_the_notices_beside_it_and_they_name_every_package_that_it_loads()
    {
        string notices = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, Notices));
        JsonObject libraries = JsonNode
            .Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "aurigraph-sim.deps.json")))!["libraries"]!.AsObject();
        string[] packages = [.. libraries.Where(l => (string?)l.Value!["type"] == "package").Select(l => l.Key.Replace('/', ' '))];

        Assert.NotEmpty(packages);
        Assert.All(packages, package => Assert.Contains($"\n{package}\n", notices, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("scenarios/CommandLine/aurigraph-sim.csproj")]
    [InlineData("scenarios/Library/Aurigraph.Sim.csproj")]
    [InlineData("engine/Testing/Aurigraph.Sim.Testing.csproj")]
    public void A_package_carries_the_notices(string project) => Assert.Contains(
        XDocument.Load(RepositoryFolder.PathOf(project)).Descendants("None"),
        item => (string?)item.Attribute("Include") == $"../../{Notices}" && (string?)item.Attribute("Pack") == "true");

    private static string[] TextsOf(BundledPackage package)
    {
        string[] added = Kept(package.Id), own = [.. package.LicenceTexts], notices = [.. package.NoticeTexts, .. added];
        string[] licence = own.Length > 0 ? own : Standard(package.Licence);
        Assert.True(licence.Length > 0 || (package.Licence is null && added.Length > 0),
            $"{package.Id} has no licence text. Add {Licences}/{package.Licence ?? package.Id}.txt.");
        Assert.True(!package.HasNativeLibraries || own.Length + notices.Length > 0,
            $"{package.Id} has native libraries without notices. Say what they contain in {Licences}/{package.Id}.txt.");
        return [.. licence, .. notices];
    }

    /// <summary>Where a package offers a choice, we take our own licence.</summary>
    private static string[] Standard(string? licence) =>
        licence is null ? [] : licence.Split(" OR ").Contains(Apache) ? [Read("LICENSE")] : Kept(licence);

    private static string[] Kept(string name) =>
        File.Exists(RepositoryFolder.PathOf($"{Licences}/{name}.txt")) ? [Read($"{Licences}/{name}.txt")] : [];

    private static string Read(string path) => File.ReadAllText(RepositoryFolder.PathOf(path));

    private static string Plain(string text) =>
        string.Join('\n', text.ReplaceLineEndings("\n").Split('\n').Select(line => line.TrimEnd())).Trim('\n');
}
