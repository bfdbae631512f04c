using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Roles;

/// <summary>A role of <c>million</c>, and the node that plays it.</summary>
internal sealed record Role(string Name, NodeId Node)
{
    /// <summary>The only validator that campaigns.</summary>
    public static NodeId Leader { get; } = NodeId.Validator(1);

    /// <summary>The follower is one that sends the committed stream twice.</summary>
    public static IReadOnlyList<Role> All { get; } =
        [new("leader", Leader), new("follower", NodeId.Validator(2)), new("business", NodeId.Business(1)), new("slim", NodeId.Slim(1))];

    /// <summary>Reads <c>million</c> without signature checks. Its transactions keep their size.</summary>
    /// <exception cref="ArgumentException">A change is invalid.</exception>
    public static ExperimentDefinition Million(params string[] changes)
    {
        ScenarioReading reading = ScenarioReader.Read("million", ["crypto.scheme=none", "workload.transactionSize=314B", .. changes]);
        return reading.IsValid ? reading.Experiment : throw new ArgumentException($"{reading.Errors[0]}");
    }
}
