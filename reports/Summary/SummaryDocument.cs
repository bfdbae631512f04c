using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Profiles;
using Aurigraph.Reports.Workloads;
using Aurigraph.Units;
using static Aurigraph.Reports.Summary.JsonParts;

namespace Aurigraph.Reports.Summary;

/// <summary>Builds summary.json, the machine-readable result of a run. Times are in milliseconds, sizes in bytes, rates per second.
/// Statistics without samples and non-finite numbers are null.</summary>
public static class SummaryDocument
{
    /// <summary>The value of the field "schema".</summary>
    public const string Schema = "aurigraph.sim/summary/1";

    /// <summary>The document as text, ending with a line feed.</summary>
    public static string Text(RunResult result) => JsonText.Of(Build(result));

    /// <summary>The document as a JSON tree, for looking up metrics by path.</summary>
    public static JsonObject Build(RunResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        JsonObject document = new()
        {
            ["schema"] = Schema,
            ["scenario"] = result.Scenario,
            ["seed"] = result.Seed,
            ["mode"] = result.Mode,
            ["version"] = result.Version,
            ["commit"] = ProgramRelease.Commit,
            ["partial"] = result.Partial,
            ["environment"] = new JsonObject
            {
                ["os"] = result.Environment.Os,
                ["cpu"] = result.Environment.Cpu,
                ["cores"] = result.Environment.Cores,
                ["runtime"] = result.Environment.Runtime,
            },
            ["traceHash"] = result.TraceHash,
            ["wall"] = new JsonObject
            {
                ["seconds"] = Number(result.Wall.Seconds),
                ["events"] = result.Wall.Events,
                ["eventsPerSecond"] = Number(result.Wall.EventsPerSecond),
                ["virtualSeconds"] = Number(result.Wall.VirtualSeconds),
                ["committedBatches"] = result.Wall.CommittedBatches,
            },
            ["throughput"] = Of(result.Throughput),
            ["finality"] = Finality(result.Finality),
            ["intervals"] = new JsonObject
            {
                ["submitToCommit"] = Of(result.Intervals.SubmitToCommit),
                ["submitToApplied"] = Of(result.Intervals.SubmitToApplied),
                ["proposeToCommit"] = Of(result.Intervals.ProposeToCommit),
            },
            ["phases"] = new JsonObject
            {
                ["admission"] = Of(result.Phases.Admission),
                ["batching"] = Of(result.Phases.Batching),
                ["dissemination"] = Of(result.Phases.Dissemination),
                ["ordering"] = Of(result.Phases.Ordering),
                ["apply"] = Of(result.Phases.Apply),
            },
            ["batches"] = new JsonObject
            {
                ["count"] = result.Batches.Count,
                ["meanTransactions"] = Number(result.Batches.MeanTransactions),
                ["closedBy"] = new JsonObject
                {
                    ["transactions"] = result.Batches.ClosedBy.Transactions,
                    ["bytes"] = result.Batches.ClosedBy.Bytes,
                    ["delay"] = result.Batches.ClosedBy.Delay,
                    ["waiting"] = result.Batches.ClosedBy.Waiting,
                },
            },
            ["consensus"] = Of(result.Consensus),
            ["nodes"] = List(result.Nodes, Of),
            ["containers"] = List(result.Containers, Of),
            ["storage"] = new JsonObject
            {
                ["cacheHitRatio"] = Number(result.Storage.CacheHitRatio),
                ["readsPerTransaction"] = Number(result.Storage.ReadsPerTransaction),
                ["writeAmplification"] = Number(result.Storage.WriteAmplification),
                ["stallMs"] = Number(result.Storage.StallMs),
                ["writtenBytesPerSecond"] = Number(result.Storage.WrittenBytesPerSecond),
                ["stateBytes"] = result.Storage.StateBytes,
                ["archiveBytes"] = result.Storage.ArchiveBytes,
            },
            ["health"] = new JsonObject
            {
                ["passRate"] = Number(result.Health.PassRate),
                ["restarts"] = result.Health.Restarts,
                ["startupMs"] = Number(result.Health.StartupMs),
            },
            ["clientProtocol"] = result.ClientProtocol,
            ["bottleneck"] = Of(result.Bottleneck),
            ["standstills"] = List(result.Standstills, s => new JsonObject { ["startMs"] = Number(s.StartMs), ["endMs"] = Number(s.EndMs),
                ["cause"] = Reports.Text.StandstillCause.Of(result, s) }),
            ["misfits"] =
                List(result.MemoryShortages, m =>
                    new JsonObject { ["container"] = m.Container, ["needed"] = m.Needed, ["limit"] = m.Limit }),
            ["warnings"] = List(result.Warnings, w => new JsonObject { ["code"] = w.Code, ["text"] = w.Text }),
            ["safety"] = new JsonObject
            {
                ["checked"] = List(result.Safety.Checked, text => JsonValue.Create(text)),
                ["violations"] = List(result.Safety.Violations, text => JsonValue.Create(text)),
            },
            ["thresholds"] = List(result.Thresholds, Of),
        };
        Caveats.Of(result).AddTo(document);
        if (result.Diagnosis is { } diagnosis)
            document.Insert(document.IndexOf("standstills"), "diagnosis", Of(diagnosis));
        if (result.Slowdown != 1)
            document.Insert(document.IndexOf("version"), "slowdown", result.Slowdown);
        if (result.FinalityCorrected is { } corrected)
            document.Insert(document.IndexOf("intervals"), "finalityCorrected", Of(corrected));
        if (result.Operations is { } operations)
            document.Insert(document.IndexOf("thresholds"), "operations", Of(operations));
        if (result.Projection.Count > 0)
            AddProjection(document, result);
        if (result.Hosts.Count > 0)
            document.Insert(document.IndexOf("storage"), "hosts", List(result.Hosts, Of));
        if (result.Cluster.Count > 0)
            document.Insert(document.IndexOf("storage"), "cluster", List(result.Cluster, Of));
        if (result.Traffic is { } sent)
        {
            document.Insert(document.IndexOf("storage"), "traffic",
                new JsonObject { ["betweenZones"] = Number(sent.BetweenZones), ["betweenRegions"] = Number(sent.BetweenRegions) });
        }
        return WithModelError(WithWorkload(WithSpeed(document, result), result), result);
    }

    private static JsonObject WithSpeed(JsonObject document, RunResult result)
    {
        document.Insert(document.IndexOf("health"), "cpu", SpeedDocument.Of(result.Cpu));
        if (ProfileDocument.Of(result) is { } profile)
            document.Insert(document.IndexOf("standstills"), "profile", profile);
        if (result.EmulatesHardware)
            document.Insert(document.IndexOf("version"), "emulatedHardware", true);
        if (result.MachineSpeed is { } speed)
            document.Insert(document.IndexOf("health"), "machineSpeed", SpeedDocument.Of(speed));
        return document;
    }

    private static JsonObject WithWorkload(JsonObject document, RunResult result)
    {
        if (result.Kinds.Count > 0)
        {
            document.Insert(document.IndexOf("thresholds"), "kinds",
                new JsonObject(result.Kinds.Select(kind => KeyValuePair.Create<string, JsonNode?>(kind.Name, Of(kind)))));
        }
        if (result.Outcomes.Count > 0)
            document.Insert(document.IndexOf("thresholds"), "outcomes", OutcomeWords.Document(KindOutcomes.Total("", result.Outcomes)));
        foreach (KindOutcomes counts in result.Outcomes)
            document["kinds"]?[counts.Kind]?.AsObject().Add("outcomes", OutcomeWords.Document(counts));
        if (result.Queries is { } queries)
            document.Insert(document.IndexOf("thresholds"), "queries", QueryDocument.Of(queries));
        return document;
    }

    private static JsonObject WithModelError(JsonObject document, RunResult result)
    {
        if (result.ModelIntervals.Count > 0)
        {
            document.Insert(document.IndexOf("warnings"), "modelIntervals", List(result.ModelIntervals, i => new JsonObject
            {
                ["figure"] = i.Figure, ["projected"] = Number(i.Projected), ["low"] = Number(i.Low), ["high"] = Number(i.High),
            }));
        }
        if (result.OutsideValidated is { } outside)
            document.Insert(document.IndexOf("warnings"), "outsideValidated", outside);
        return document;
    }

    private static void AddProjection(JsonObject document, RunResult result)
    {
        void Add(string name, JsonNode value) => document.Insert(document.IndexOf("thresholds"), name, value);

        Add("projection", List(result.Projection, figure => Of(figure, "metric")));
        if (result.ProjectionStages.Count > 0)
            Add("projectionStages", List(result.ProjectionStages, figure => Of(figure, "stage")));
        if (result.ProjectionBasis is { } basis)
            Add("projectionBasis",
                new JsonObject { ["pilot"] = basis.Pilot, ["cpuFactor"] = basis.CpuFactor, ["traceHash"] = basis.TraceHash });
        if (result.ProjectedBottleneck is { } bottleneck)
            Add("projectedBottleneck", Of(bottleneck));
        Add("projectionGuesses", List(result.ProjectionGuesses, text => JsonValue.Create(text)));
    }

    private static JsonObject Of(Diagnosis diagnosis) => new()
    {
        ["kind"] = diagnosis.Kind,
        ["cause"] = diagnosis.Cause,
        ["remedy"] = diagnosis.Remedy.Text,
        ["overrides"] = List(diagnosis.Remedy.Overrides, text => JsonValue.Create(text)),
    };

    internal static JsonObject Of(Bottleneck bottleneck) => new()
    {
        ["resource"] = bottleneck.Resource,
        ["where"] = bottleneck.Where,
        ["utilisation"] = Number(bottleneck.Utilisation),
        ["part"] = bottleneck.Part,
    };

    private static JsonObject Of(ProjectedFigure figure, string kind) => new()
    {
        [kind] = figure.Metric,
        ["projected"] = Number(figure.Projected),
        ["low"] = Number(figure.Low),
        ["high"] = Number(figure.High),
        ["measured"] = Number(figure.Measured),
        ["errorPercent"] = Number(figure.ErrorPercent),
        ["atMeasuredSpeed"] = Number(figure.AtMeasuredSpeed),
        ["errorAtMeasuredSpeedPercent"] = Number(figure.ErrorAtMeasuredSpeedPercent),
    };

    private static JsonObject Of(KindFigures kind) => new()
    {
        ["share"] = kind.Share,
        ["committedTps"] = Number(kind.CommittedTps),
        ["finality"] = Finality(kind.Finality),
    };

    private static JsonObject Of(OperationFigures operations) => new()
    {
        ["model"] = operations.Model,
        ["clients"] = operations.Clients,
        ["invoked"] = operations.Invoked,
        ["completed"] = operations.Completed,
        ["failed"] = operations.Failed,
        ["unknown"] = operations.Unknown,
        ["readsByLeaders"] = operations.ReadsByLeaders,
        ["readsByFollowers"] = operations.ReadsByFollowers,
        ["verdict"] = operations.Verdict,
    };

    private static JsonObject Of(Throughput throughput)
    {
        // These two reasons are always present, so that thresholds on them always find a value.
        SortedDictionary<string, long> rejections = new(StringComparer.Ordinal) { ["overloaded"] = 0, ["unreachable"] = 0 };
        foreach ((string reason, long count) in throughput.Rejections)
            rejections[reason] = count;
        JsonObject reasons = [];
        foreach ((string reason, long count) in rejections)
            reasons[reason] = count;
        return new JsonObject
        {
            ["offeredTps"] = Number(throughput.OfferedTps),
            ["firstAttemptTps"] = Number(throughput.FirstAttemptTps),
            ["admittedTps"] = Number(throughput.AdmittedTps),
            ["committedTps"] = Number(throughput.CommittedTps),
            ["goodputTps"] = Number(throughput.GoodputTps),
            ["submitted"] = throughput.Submitted,
            ["retries"] = throughput.Retries,
            ["admitted"] = throughput.Admitted,
            ["final"] = throughput.Final,
            ["committed"] = throughput.Committed,
            ["rejected"] = throughput.Rejected,
            ["rejections"] = reasons,
            ["abandoned"] = throughput.Abandoned,
            ["committedUnacknowledged"] = throughput.CommittedUnacknowledged,
            ["inFlight"] = throughput.InFlight,
            ["lost"] = throughput.Lost,
        };
    }

    /// <summary>Only this distribution can have transactions that were not final.</summary>
    private static JsonObject Finality(Distribution finality)
    {
        JsonObject document = Of(finality);
        document["notFinal"] = finality.Unfinished;
        document["waitedMax"] = Number(finality.WaitedMs);
        document["isAtLeast"] = List(finality.AtLeast, text => JsonValue.Create(text));
        return document;
    }

    internal static JsonObject Of(Distribution distribution) => new()
    {
        ["count"] = distribution.Count,
        ["mean"] = Number(distribution.Mean),
        ["p50"] = Number(distribution.P50),
        ["p90"] = Number(distribution.P90),
        ["p95"] = Number(distribution.P95),
        ["p99"] = Number(distribution.P99),
        ["p999"] = Number(distribution.P999),
        ["max"] = Number(distribution.Max),
    };

    private static JsonObject Of(Phase phase) => new() { ["mean"] = Number(phase.Mean), ["p95"] = Number(phase.P95) };

    private static JsonObject Of(ConsensusFigures consensus) => new()
    {
        ["elections"] = consensus.Elections,
        ["electionsPerHour"] = new JsonObject
        {
            ["estimate"] = Number(consensus.ElectionsPerHour.Estimate),
            ["low"] = Number(consensus.ElectionsPerHour.Low),
            ["high"] = Number(consensus.ElectionsPerHour.High),
        },
        ["leaderChanges"] = consensus.LeaderChanges,
        ["finalTerm"] = consensus.FinalTerm,
        ["voters"] = consensus.Voters,
        ["committedEntries"] = consensus.CommittedEntries,
        ["leaderlessMs"] = Number(consensus.LeaderlessMs),
        ["standstillMs"] = Number(consensus.StandstillMs),
        ["longestStandstillMs"] = Number(consensus.LongestStandstillMs),
        ["commitToQuorumMs"] =
            new JsonObject { ["p50"] = Number(consensus.CommitToQuorumMs.P50), ["p95"] = Number(consensus.CommitToQuorumMs.P95) },
    };

    private static JsonObject Of(NodeFigures node) => new()
    {
        ["id"] = node.Id.ToString(),
        ["role"] = RoleName(node.Id.Role),
        ["container"] = node.Container,
        ["up"] = node.Up,
        ["cpuUtilisation"] = Number(node.CpuUtilisation),
        ["memoryPeak"] = node.MemoryPeak,
        ["memory"] = Of(node.Memory),
        ["egressBytes"] = node.EgressBytes,
        ["ingressBytes"] = node.IngressBytes,
        ["stateHash"] = node.StateHash,
        ["appliedIndex"] = node.AppliedIndex,
        ["lagMs"] = new JsonObject
        {
            ["p50"] = Number(node.LagMs.P50),
            ["p95"] = Number(node.LagMs.P95),
            ["max"] = Number(node.LagMs.Max),
            ["notApplied"] = node.LagMs.NotApplied,
            ["isAtLeast"] = List<string>([.. node.LagMs.P50IsAtLeast ? ["p50"] : Array.Empty<string>(),
                .. node.LagMs.P95IsAtLeast ? ["p95"] : Array.Empty<string>(),
                .. node.LagMs.MaxIsAtLeast ? ["max"] : Array.Empty<string>()], text => JsonValue.Create(text)),
        },
    };

    private static JsonObject Of(ContainerFigures container) => new()
    {
        ["id"] = container.Id,
        ["cores"] = container.Cores,
        ["nodes"] = container.Nodes,
        ["cpuUtilisation"] = Number(container.CpuUtilisation),
        ["egressUtilisation"] = Number(container.EgressUtilisation),
        ["ingressUtilisation"] = Number(container.IngressUtilisation),
        ["diskUtilisation"] = Number(container.DiskUtilisation),
        ["throttledMs"] = Number(container.ThrottledMs),
        ["memoryLimit"] = container.MemoryLimit,
        ["memoryPeak"] = container.MemoryPeak,
        ["memory"] = Of(container.Memory),
        ["memoryKills"] = container.MemoryKills,
    };

    private static JsonObject Of(HostFigures host) => new()
    {
        ["id"] = host.Id,
        ["cores"] = host.Cores,
        ["containers"] = host.Containers,
        ["cpuUtilisation"] = Number(host.CpuUtilisation),
        ["egressUtilisation"] = Number(host.EgressUtilisation),
        ["ingressUtilisation"] = Number(host.IngressUtilisation),
        ["diskUtilisation"] = Number(host.DiskUtilisation),
        ["memory"] = host.Memory,
        ["memoryPeak"] = host.MemoryPeak,
    };

    private static JsonObject Of(ClusterHost host) => new()
    {
        ["id"] = host.Id,
        ["address"] = host.Address,
        ["cpu"] = host.Cpu,
        ["clockOffsetMs"] = Number(host.ClockOffsetMs),
        ["clockDriftPpm"] = Number(host.ClockDriftPpm),
        ["clockBoundMs"] = Number(host.ClockBoundMs),
        ["timeOfDayOffsetMs"] = Number(host.TimeOfDayOffsetMs),
        ["latencyMs"] = Number(host.LatencyMs),
        ["lostAtMs"] = Number(host.LostAtMs),
    };

    private static JsonObject Of(MemoryByAccount memory) => new()
    {
        ["mempool"] = memory.Mempool,
        ["bodies"] = memory.Bodies,
        ["log"] = memory.Log,
        ["stateCache"] = memory.StateCache,
        ["writeBuffer"] = memory.WriteBuffer,
        ["network"] = memory.Network,
        ["runtime"] = memory.Runtime,
    };

    private static JsonObject Of(ThresholdOutcome outcome)
    {
        JsonObject document = new()
        {
            ["expression"] = outcome.Expression,
            ["actual"] = Number(outcome.Actual),
            ["passed"] = outcome.Passed,
            ["undecided"] = outcome.Undecided,
        };
        if (outcome.IsAtLeast)
            document["isAtLeast"] = true;
        if (outcome.ScaledLimit is { } limit)
            document["scaledLimit"] = Number(limit);
        if (outcome.Remark is not null)
            document["remark"] = outcome.Remark;
        return document;
    }

    internal static string RoleName(NodeRole role) => role switch
    {
        NodeRole.Validator => "validator",
        NodeRole.Business => "business",
        NodeRole.Slim => "slim",
        _ => throw new ArgumentOutOfRangeException(nameof(role), role, "A node is a validator, a business node or a slim node."),
    };
}
