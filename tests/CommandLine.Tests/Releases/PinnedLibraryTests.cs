using Aurigraph.Sim;
using Aurigraph.Sim.Testing.Tests;

namespace Aurigraph.CommandLine.Tests.Releases;

/// <summary>The package Aurigraph.Sim has everything that library.txt lists.</summary>
public sealed class PinnedLibraryTests
{
    [Fact]
    public void The_package_has_what_is_pinned_and_all_of_it_is_pinned() =>
        PinnedApi.Check(typeof(AurigraphSim).Assembly, "tests/CommandLine.Tests/Releases/library.txt");

    [Fact]
    public void The_package_promises_six_types() => Assert.Equal(
        ["AccountValues", "AurigraphSim", "IApplication", "InitialState", "Transaction", "TransactionDraft"],
        ApiSurface.Of(typeof(AurigraphSim).Assembly).Select(entry => entry.Split(':')[0].Split('.')[^1]).Distinct()
            .Order(StringComparer.Ordinal));
}
