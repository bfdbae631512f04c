using System.Text.Json.Nodes;
using Aurigraph.Calibration;
using Aurigraph.Calibration.CostTables;
using Aurigraph.Capacity.Search;
using Aurigraph.CommandLine.Tests.Documentation;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Reports.Learning;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Rehearsal;
using Aurigraph.Reports.Tests;
using Aurigraph.Reports.Tests.Learning;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Studies.Metastability;
using Aurigraph.Testbed.Driving;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Releases;

/// <summary>Lists the fields and columns that the program writes, in files and with <c>--json</c>.</summary>
internal static class ResultFields
{
    private static readonly Dictionary<string, string> Inputs = new()
    {
        ["wrong.yaml"] = "schema: aurigraph.sim/1\ncolour: red\n",
        ["failing.yaml"] = ScenarioFolder.Alone.Replace("200/s", "20/s", StringComparison.Ordinal) +
            "safety: { liveness: on }\nfaults: [ { at: 900ms, pause: validator-1, for: 1h } ]\n",
        ["slower.yaml"] = ScenarioFolder.Small.Replace("small", "slower", StringComparison.Ordinal)
            .Replace("10ms", "20ms", StringComparison.Ordinal),
        ["sweep.yaml"] = "schema: aurigraph.sim/sweep/1\nname: delays\nscenario: small.yaml\nvary: { batching.maxDelay: [10ms, 20ms] }\n",
        ["measured.csv"] = "row,scenario,set,metric,measured,unit,use,source\na,small.yaml,,throughput.committedTps,1000,/s,held-out,b\n",
        ["vote.txt"] = "vote cfg=(1,2,3) votes=(y,n,_)\n----\nVoteLost\n",
        ["stale.log"] = "INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\t2\n",
    };

    /// <summary>In an order in which each finds what it reads.</summary>
    private static readonly string[] Commands =
    [
        "list", "init", "doctor", "completion bash", "validate small.yaml wrong.yaml --set storage.sync=none", "record small.yaml",
        "check small.yaml", "diverge small.yaml --set-b seed=7", "replay small.yaml --to 300ms", "rollout small.yaml",
        "plan small.yaml --target 20K/s --no-verify --set " +
        "'costs={ base: free, verifySignature: { value: 200us, range: [100us, 400us], source: guess } }'",
        "plan small.yaml --target 2K/s", "plan small.yaml --target 1G/s --no-verify --fix deployment", "elections --trials 10",
        "fuzz failing.yaml --seeds 1", "shrink failing.yaml", "conformance vote.txt", "linearizability stale.log",
        "history list", "history show latest", "history tag latest kept", "history trend finality.p95",
        "compare small.yaml slower.yaml --seeds 2",
        "compare results/small other/small --fail-on 'finality.p95 rises 1%'",
    ];

    /// <summary>Objects whose names are data, or that are pinned elsewhere.</summary>
    private static readonly string[] Opaque = ["fuzz --json: coverage", "history show --json: result"];

    public static async Task<IEnumerable<string>> AllAsync()
    {
        using var folder = ScenarioFolder.WithSmall();
        foreach ((string name, string text) in Inputs)
            await File.WriteAllTextAsync(folder[name], text);
        WholeResults.WriteRun(folder["run"]);
        WholeResults.WriteStudy(folder["study"]);
        (await folder.RunAsync("sweep", "sweep.yaml")).Exits(ExitCode.Done);
        (await folder.RunAsync("accuracy", ".")).Exits(ExitCode.Done);
        (await folder.RunAsync("run", "small.yaml", "--seed", "7", "--out", "other")).Exits(ExitCode.Done);
        List<(string Name, string Json)> documents =
            [("run --stream", (await folder.RunAsync("run", "small.yaml", "--stream")).OutputLines[0]), .. OfLongCommands(folder)];
        foreach (string[] words in Commands.Select(c => new ShownCommand(c + " --json", 0).Words))
        {
            CommandOutcome outcome = await folder.RunAsync(words);
            Assert.True(outcome.Output.Length > 0, $"`{string.Join(' ', words)}` printed nothing.\n{outcome.Error}");
            documents.Add(($"{string.Join(' ', words.Take(words[0] == "history" ? 2 : 1))} --json",
                words[0] == "replay" ? outcome.OutputLines[0] : outcome.Output));
        }
        string[] fields =
        [
            .. "run study results/delays results/accuracy".Split(' ').SelectMany(results => WrittenFigures.In(folder[results]))
                .SelectMany(file => file.Select(name => $"{file.Key}: {name}")),
            .. documents.SelectMany(d => WrittenFigures.Paths(JsonNode.Parse(d.Json)).Select(path => $"{d.Name}: {path}")),
        ];
        return fields.Select(field => "field of " + (Opaque.FirstOrDefault(o => WrittenFigures.IsBelow(field, o)) ?? field));
    }

    /// <summary>These commands take long or need running nodes, so their writers get made-up results.</summary>
    private static (string Name, string Json)[] OfLongCommands(ScenarioFolder folder)
    {
        Duration time = SampleResult.Experiment.Duration;
        var step = new GrowthStep("step", 3, 4, 1, 1, 0, "");
        var rehearsal = new RehearsalResult
        {
            Scenario = "small", Mode = "simulation", Seed = 1, Version = "1", Environment = ThisMachine.Environment, Partial = false,
            Caveats = Caveats.None,
            Steps = [new(StepKind.Phase, "phase", StepVerdict.Passed, ""), new(StepKind.Test, "test", StepVerdict.Passed, "")],
            Runs = [new("run", "0", 1, 1, 1, 1, [])],
            Growth = new NetworkGrowth("small", "large", 1, [step], "") { Rollback = step },
        };
        ScenarioReading reading = ScenarioReader.Read(folder["small.yaml"]);
        var drive = new DriveRequest(new LoadedScenario("small.yaml", [], reading.Experiment!, reading),
            new Dictionary<NodeId, NodeAddress> { [NodeId.Validator(1)] = new("localhost", 1) }, null, 1);
        var driven = new DriverFigures
        {
            Submitted = 1, Acknowledged = 0, Refused = new Dictionary<string, long> { ["overloaded"] = 1 }, WindowSeconds = 1,
            OfferedTps = 1, AcknowledgedTps = 0, Finality = SampleResult.Result.Finality, LatenessMs = 0,
        };
        var storm = new MetastabilityResult(1, time, time, [new(StormTrigger.Outage, 1, time)], [new("change", time)]);
        var calibration = new CalibrationResult(1, new Dictionary<string, double>(), [new("diskSyncLatency", 1e6, 0.1, null, "syncs", 30)])
        {
            Facts = [new("fact", 1, MeasuredFact.Nanoseconds, 0.1, null, "writes", 30)],
        };
        CostTableContent costs =
            CalibratedTable.Of(calibration, CostTableFile.Reference, "mine", DateTime.UnixEpoch, ThisMachine.Environment);
        return
        [
            ("rehearsal.json", RehearsalDocument.Text(rehearsal)),
            ("drive.json", DriveDocument.Text(drive, driven, partial: false)),
            ("metastability --json", MetastabilityDocument.Text(reading.Experiment!, storm)),
            ("calibrate --json", CalibrationDocument.Text(calibration, costs, ".")),
            ("calibrate --prometheus --json", LearnedDocument.Text(SampleNetwork.Short, SampleNetwork.Files)),
            ("calibrate --quick --json", CalibrationDocument.Text(new MeasuredMachine(1, 1, 0, calibration.Kernels), costs)),
        ];
    }
}
