using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>What became of the nodes in a run whose faults all end.</summary>
/// <param name="Final">The transactions that were acknowledged.</param>
/// <param name="Problems">What went wrong; empty if nothing did.</param>
internal sealed record Fate(long Final, IReadOnlyList<string> Problems)
{
    /// <summary>Whether no node died, safety held, nothing was lost, and all nodes caught up.</summary>
    public bool IsGood => Problems.Count == 0;

    /// <summary>Reads the fate of a run.</summary>
    public static Fate Of(FaultRun run, ExperimentDefinition experiment)
    {
        // A live run ends with an error as soon as a node dies without a fault.
        if (run.ExitCode != 0)
            return new Fate(0, run.Problems());
        HashSet<string> apart = [.. experiment.Deployment.Containers.Where(c => c.Follow == StreamContent.None)
            .SelectMany(c => c.Nodes).Select(n => n.ToString())];
        List<string> problems = run.Problems(withoutState: apart);
        JsonNode throughput = run.Summary["throughput"]!;
        if ((long)throughput["inFlight"]! is var waiting && waiting > 0)
            problems.Add($"{waiting} transactions are neither final nor rejected");
        return new Fate((long)throughput["final"]!, problems);
    }

    /// <inheritdoc/>
    public override string ToString() => IsGood ? $"all nodes up and caught up, {Final} final, none lost" : string.Join("; ", Problems);
}
