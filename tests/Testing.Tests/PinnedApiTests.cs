namespace Aurigraph.Sim.Testing.Tests;

/// <summary>The package has everything that api.txt lists.</summary>
public sealed class PinnedApiTests
{
    [Fact]
    public void The_package_has_what_is_pinned_and_all_of_it_is_pinned() =>
        PinnedApi.Check(typeof(Scenario).Assembly, "tests/Testing.Tests/api.txt");
}
