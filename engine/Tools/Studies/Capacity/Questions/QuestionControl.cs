using Aurigraph.Capacity.Hardware;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>One of the words that users ask about most, as a form offers it.</summary>
/// <param name="Word">The word of a question.</param>
/// <param name="Hint">What its value means, as a phrase.</param>
/// <param name="Present">What the scenario has now; null if no single value says that.</param>
/// <param name="Choices">The values that are offered; empty if the user types one.</param>
public sealed record QuestionControl(string Word, string Hint, string? Present, IReadOnlyList<string> Choices)
{
    private static readonly string[] Schemes = ["none", "ed25519", "ecdsa-p256", "ml-dsa-44", "ml-dsa-65", "ml-dsa-87"];

    private static readonly ClientProtocol[] Protocols = [ClientProtocol.Http, ClientProtocol.Grpc, ClientProtocol.GrpcBatch];

    /// <summary>The controls for a scenario, in the order in which their changes apply: validators are added before they are
    /// spread over regions.</summary>
    public static IReadOnlyList<QuestionControl> Of(LoadedScenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ExperimentDefinition experiment = scenario.Experiment;
        IReadOnlyList<Container> containers = experiment.Deployment.Containers;
        var stated = new StatedKeys(scenario.Reading.ResolvedYaml);
        string? Stated(string key) => scenario.Reading.Draws!.Inputs.FirstOrDefault(i => i.Path == key)?.Nominal ?? stated.Value(key);

        string? store = experiment.Storage.IsOnDisk ? Stated("storage.engine") : "memory";
        int validators = containers.Count(container => container.Role == NodeRole.Validator);
        int regions = containers.DistinctBy(container => container.Region).Count();
        string[] regionCounts = [.. Enumerable.Range(1, NetworkWords.RegionsMax).Select(count => NumberFormat.Count(count))];
        return
        [
            new("store", "where the balances are kept", store, QuestionWords.StoreNames),
            new("signatures", "the scheme of transactions", Stated("crypto.scheme"), Schemes),
            new("clients", "how clients submit", experiment.Workload.Protocol.Name(), [.. Protocols.Select(p => p.Name())]),
            new("disk", "the speed of every disk", null, [.. NamedDisk.All.Select(disk => disk.Name)]),
            new("accounts", "a number, such as 50M", Stated("workload.accounts.count"), []),
            new("validators", "the number of their containers", NumberFormat.Count(validators), []),
            new("regions", "over which the containers are spread", NumberFormat.Count(regions), regionCounts),
            new("contract", "CPU time of each call, such as 20us", experiment.Workload.Mix is null ? "none" : null, []),
        ];
    }
}
