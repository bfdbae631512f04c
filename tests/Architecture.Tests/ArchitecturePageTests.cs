namespace Aurigraph.Architecture.Tests;

/// <summary>Checks the page on architecture against <see cref="ProjectRules"/>.</summary>
public sealed class ArchitecturePageTests
{
    [Fact]
    public void The_table_of_projects_lists_each_project_and_whether_it_is_virtual()
    {
        const int HeadLines = 2;
        IEnumerable<string> listed = File.ReadLines(RepositoryFolder.PathOf("docs/internals/architecture.md"))
            .SkipWhile(line => !line.StartsWith("| project |", StringComparison.Ordinal))
            .TakeWhile(line => line.StartsWith('|'))
            .Skip(HeadLines)
            .Select(row => row.Split('|', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
            .Select(cells => $"{cells[0]} {cells[^1]}");
        IEnumerable<string> projects = ProjectRules.ByFolder.Select(p => $"`{p.Key}` {(p.Value.IsDeterministic ? "yes" : "no")}");

        Assert.Equal(projects.Order(StringComparer.Ordinal), listed.Order(StringComparer.Ordinal));
    }
}
