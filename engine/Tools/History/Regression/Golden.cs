using System.Text.Json.Serialization;
using Aurigraph.Applications;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.History.Regression;

/// <summary>The recorded results of a scenario. They show later which figures changed and where the traces differ.</summary>
public sealed record Golden
{
    /// <summary>Current name and version of the format.</summary>
    public const string CurrentSchema = "aurigraph.sim/golden/2";

    /// <summary>The format whose scenario has all costs. It is still read.</summary>
    internal const string FirstSchema = "aurigraph.sim/golden/1";

    /// <summary>The figure that counts the simulator's own work, and says nothing about the network.</summary>
    internal const string EventsFigure = "wall.events";

    /// <summary>Name and version of the format of this file.</summary>
    public required string Schema { get; init; }

    /// <summary>Version of the program that recorded it.</summary>
    public required string Version { get; init; }

    /// <summary>Commit of the program that recorded it; null if it is not known.</summary>
    public string? Commit { get; init; }

    /// <summary>Name and version of the user's application, such as <c>smallbank version 1</c>; null for the built-in one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Application { get; init; }

    /// <summary>Names the reference cost table whose lines <see cref="Scenario"/> leaves out; null if it leaves out none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ReferenceCosts { get; init; }

    /// <summary>Hash of the whole trace.</summary>
    public required string TraceHash { get; init; }

    /// <summary>Key figures by name; null if there were no samples.</summary>
    public required IReadOnlyDictionary<string, double?> Figures { get; init; }

    /// <summary>The resolved scenario, line by line.</summary>
    public required IReadOnlyList<string> Scenario { get; init; }

    /// <summary>The trace, block by block.</summary>
    public required IReadOnlyList<GoldenBlock> Blocks { get; init; }

    /// <summary>Creates the record of a run.</summary>
    public static Golden Of(CompletedRun run, string resolvedYaml, IApplication? application = null) => new()
    {
        Schema = CurrentSchema,
        Version = run.Result.Version,
        Commit = ProgramRelease.Commit,
        Application = application is null ? null : $"{application.Name} version {application.Version}",
        TraceHash = run.Result.TraceHash,
        Figures = KeyFigures(run.Result),
        Scenario = resolvedYaml.TrimEnd().Split('\n'),
        Blocks = [.. run.Blocks.Select(GoldenBlock.Of)],
    };

    /// <summary>The record as a file holds it, which names the reference cost table instead of copying it.</summary>
    internal Golden Shortened()
    {
        string[] own = [.. ReferenceCostLines.Current.RemoveFrom(Scenario)];
        return own.Length == Scenario.Count ? this
            : this with { Schema = CurrentSchema, Scenario = own, ReferenceCosts = ReferenceCostLines.Current.Fingerprint };
    }

    private static SortedDictionary<string, double?> KeyFigures(RunResult result) => new(StringComparer.Ordinal)
    {
        ["throughput.offeredTps"] = result.Throughput.OfferedTps,
        ["throughput.admittedTps"] = result.Throughput.AdmittedTps,
        ["throughput.committedTps"] = result.Throughput.CommittedTps,
        ["throughput.submitted"] = result.Throughput.Submitted,
        ["throughput.final"] = result.Throughput.Final,
        ["throughput.rejected"] = result.Throughput.Rejected,
        ["throughput.abandoned"] = result.Throughput.Abandoned,
        ["throughput.lost"] = result.Throughput.Lost,
        ["finality.mean"] = result.Finality.Mean,
        ["finality.p50"] = result.Finality.P50,
        ["finality.p95"] = result.Finality.P95,
        ["finality.p99"] = result.Finality.P99,
        ["batches.count"] = result.Batches.Count,
        ["consensus.committedEntries"] = result.Consensus.CommittedEntries,
        ["consensus.elections"] = result.Consensus.Elections,
        ["consensus.leaderlessMs"] = result.Consensus.LeaderlessMs,
        ["container.cpuUtilisation.max"] = result.Containers.Max(c => c.CpuUtilisation),
        ["container.egressUtilisation.max"] = result.Containers.Max(c => c.EgressUtilisation),
        ["container.diskUtilisation.max"] = result.Containers.Max(c => c.DiskUtilisation),
        ["container.memoryPeak.max"] = result.Containers.Max(c => c.MemoryPeak),
        [EventsFigure] = result.Wall.Events,
        ["wall.virtualSeconds"] = result.Wall.VirtualSeconds,
    };
}
