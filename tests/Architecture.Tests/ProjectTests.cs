using System.Xml.Linq;

namespace Aurigraph.Architecture.Tests;

public sealed class ProjectTests
{
    private const string Fixture = "tests/BannedApiFixture";

    private static readonly XDocument Versions = XDocument.Load(RepositoryFolder.PathOf("Directory.Packages.props"));

    public static TheoryData<string> Ruled => [.. ProjectRules.ByFolder.Keys];

    [Fact]
    public void Every_product_project_has_a_rule_and_every_rule_has_a_project() =>
        Assert.Equal(ProjectRules.ByFolder.Keys, ProjectFile.All.Where(p => !p.IsTest).Select(p => p.Folder).Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(Ruled))]
    public void A_project_references_only_what_its_rule_allows(string folder) =>
        Assert.Empty(Project(folder).References.Except(ProjectRules.ByFolder[folder].References));

    [Theory]
    [MemberData(nameof(Ruled))]
    public void A_project_uses_only_the_packages_its_rule_allows(string folder) =>
        Assert.Empty(Project(folder).Packages.Except(ProjectRules.ByFolder[folder].Packages));

    [Theory]
    [MemberData(nameof(Ruled))]
    public void Banned_symbols_apply_to_exactly_the_code_of_the_virtual_world(string folder) =>
        Assert.Equal(ProjectRules.ByFolder[folder].IsDeterministic, Project(folder).IsDeterministic);

    [Theory]
    [InlineData("engine/Testing")]
    [InlineData("scenarios/Library")]
    public void A_package_names_every_library_that_a_simulation_needs(string folder) => Assert.Empty(
        ProjectFile.All.Where(p => p.IsDeterministic).SelectMany(p => p.Packages).Except(Project(folder).Packages));

    [Fact]
    public void Deterministic_projects_reference_only_deterministic_projects() =>
        Assert.All(ProjectFile.All.Where(p => p.IsDeterministic),
            p => Assert.All(p.References, r => Assert.True(Project(r).IsDeterministic, r)));

    [Fact]
    public void No_layer_of_the_engine_refers_to_a_later_one()
    {
        static int Layer(string folder) => folder.Split('/') is ["engine", var name, ..] ? ProjectRules.Layers.ToList().IndexOf(name) : -1;

        Assert.All(ProjectFile.All.Where(p => p.Folder.StartsWith("engine/", StringComparison.Ordinal)), p =>
        {
            Assert.NotEqual(-1, Layer(p.Folder));
            Assert.DoesNotContain(p.References, r => Layer(r) > Layer(p.Folder));
        });
    }

    [Fact]
    public void Only_test_projects_reference_test_projects() =>
        Assert.All(ProjectFile.All.Where(p => !p.IsTest),
            p => Assert.DoesNotContain(p.References, r => r.StartsWith("tests/", StringComparison.Ordinal)));

    [Fact]
    public void The_library_package_depends_on_every_package_of_the_tool() =>
        Assert.Empty(ProjectRules.PackagesOf("scenarios/CommandLine").Except(Project("scenarios/Library").Packages));

    [Fact]
    public void Projects_are_not_nested() =>
        Assert.All(ProjectFile.All, p =>
            Assert.DoesNotContain(ProjectFile.All, other => other != p && p.Path.StartsWith(other.Folder + "/", StringComparison.Ordinal)));

    [Fact]
    public void Package_versions_are_stated_centrally() =>
        Assert.All(ProjectFile.All, p =>
        {
            Assert.Empty(p.Versions);
            Assert.Empty(p.Packages.Except(Central().Select(v => v.Name)));
        });

    [Fact]
    public void Every_version_is_exact_and_stated_once()
    {
        Assert.All(Central(), v => Assert.Matches(@"^\d+\.\d+\.\d+(\.\d+)?$", v.Version));
        Assert.Distinct(Central().Select(v => v.Name));
    }

    [Fact]
    public void Every_project_has_a_lock_file() =>
        Assert.All(ProjectFile.All.Where(p => p.Folder != Fixture),
            p => Assert.True(File.Exists(RepositoryFolder.PathOf($"{p.Folder}/packages.lock.json")), p.Folder));

    [Fact]
    public void The_solution_has_every_project_except_the_banned_API_fixture()
    {
        string solution = File.ReadAllText(RepositoryFolder.PathOf("Aurigraph.Sim.sln")).Replace('\\', '/');
        Assert.All(ProjectFile.All, p => Assert.Equal(p.Folder != Fixture, solution.Contains($"\"{p.Path}\"", StringComparison.Ordinal)));
    }

    private static ProjectFile Project(string folder) => ProjectFile.All.Single(p => p.Folder == folder);

    private static IReadOnlyList<(string Name, string Version)> Central() =>
        [.. Versions.Descendants("PackageVersion").Select(e => (e.Attribute("Include")!.Value, e.Attribute("Version")!.Value))];
}
