using System.Text.RegularExpressions;

namespace Aurigraph.Architecture.Tests;

/// <summary>Consensus protocols can be exchanged, because only their own rooms know them.</summary>
public sealed class ProtocolSeamTests
{
    /// <summary>Where the types of a protocol may be named, apart from its own folder.</summary>
    private static readonly (string Protocol, string[] Rooms)[] Protocols =
    [
        ("Raft",
        [
            "engine/Protocol/Conformance/", "engine/Worlds/Simulation/Elections/", "tests/Benchmarks/CoreBenchmarks.cs", "tests/Consensus.Tests/",
            "engine/Tools/Fuzzing/Cores/", "tests/PlantedFaults/",
            // These tests need some protocol, and play its other members or write its records.
            "tests/Contracts.Tests/Storage/GivenLog.cs", "tests/Node.Tests/", "tests/Storage.Tests/Crashes/CrashWriter.cs",
            "tests/Hosts/Engine/", "tests/Ordering.Tests/CatchUpTests.cs",
        ]),
        ("Sequencer", ["tests/Consensus.Tests/Sequencer/", "tests/Node.Tests/Wire/GivenMessages.cs"]),
    ];

    [Fact]
    public void Only_the_rooms_of_a_protocol_name_its_types()
    {
        foreach ((string protocol, string[] rooms) in Protocols)
        {
            string[] allowed =
                [$"engine/Protocol/Consensus/{protocol}/", "engine/Protocol/Consensus/OrderingProtocols.cs", "tests/Architecture.Tests/", .. rooms];
            Assert.DoesNotContain(Sources(), file => !allowed.Any(room => file.StartsWith(room, StringComparison.Ordinal)) &&
                Regex.IsMatch(File.ReadAllText(RepositoryFolder.PathOf(file)),
                    $@"\bAurigraph\.Consensus\.{protocol}\b|(^|[^\w.]){protocol}\.[A-Z]", RegexOptions.NonBacktracking));
        }
    }

    [Fact]
    public void Every_protocol_has_a_rule() =>
        Assert.Equal(
            RepositoryFolder.Files("engine/Protocol/Consensus", "*Protocol.cs").Where(f => f != "engine/Protocol/Consensus/OrderingProtocol.cs")
                .Select(f => f.Split('/')[3]),
            Protocols.Select(p => p.Protocol));

    private static IEnumerable<string> Sources() =>
        from folder in (string[])["engine", "network-models", "reports", "scenarios", "tests"]
        from pattern in (string[])["*.cs", "*.csproj"]
        from file in RepositoryFolder.Files(folder, pattern)
        select file;
}
