using System.Text.Json.Nodes;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity;

namespace Aurigraph.Studies.Tests.Capacity;

/// <summary>What a capacity study says and begins before it ends.</summary>
public sealed class StudyRunTests : IDisposable
{
    /// <summary>It applies at most 500 transactions a second with one thread, and plans 600.</summary>
    private const string Slow = """
        schema: aurigraph.sim/1
        name: slow
        warmup: 1s
        duration: 4s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 8, memory: 2GB }
            - { role: business, count: 1, cores: 16, memory: 2GB }
        network: lan-25g
        crypto: { scheme: none }
        storage: { engine: memory }
        machine: { uncertainty: 0 }
        costs: { base: free, applyPerTransaction: 2ms }
        workload: { stages: [ { rate: 600/s, for: rest } ] }
        """;

    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(2);
    private static readonly CapacitySettings Settings = new(DefaultServiceLevel.Standard.Conditions, 1);
    private static readonly StudyRequest Order = new(["slow.yaml"], [], Settings, null);

    private readonly Announcements _said = new();

    public void Dispose() => _said.Dispose();

    [Fact]
    public void A_study_that_is_cancelled_at_its_first_run_has_shown_and_keeps_its_calculated_knees()
    {
        using var interrupt = new CancellationTokenSource();
        int? saidBefore = null;
        var jobs = new EndlessJobs(1, () =>
        {
            saidBefore ??= _said.Lines.Count;
            interrupt.Cancel();
        });

        CapacityStudy study = StudyRun.Execute(
            Order, [Load(), Load("name=twice", "costs.applyPerTransaction=1ms")], jobs, _said, null, interrupt.Token);

        Assert.Equal(["estimate scenario=slow tps=500 basis=calculated", "estimate scenario=twice tps=1000 basis=calculated"], _said.Lines);
        Assert.Equal((2, true, 0), (saidBefore, study.Partial, study.Scenarios.Count));
        Assert.Equal([("slow", 500), ("twice", 1_000)], study.Unfinished.Select(s => (s.Experiment.Name, Math.Round(s.Knee!.Tps))));
        Assert.Equal(("finality.p95 < 200ms, lost == 0", "aurigraph-sim capacity slow.yaml"), (study.ServiceLevel, study.ReplayCommand));
    }

    [Fact]
    public void A_question_has_its_calculated_answer_before_the_first_run()
    {
        using var interrupt = new CancellationTokenSource();
        StudyRequest asking = Order with { Questions = [new("costs.applyPerTransaction=1ms")] };

        StudyRun.Execute(asking, [Load()], new EndlessJobs(1, interrupt.Cancel), _said, null, interrupt.Token);

        Assert.Matches(@"^bound text="".*costs\.applyPerTransaction=1ms.*: at most (1,000|99\d) TPS as planned\.""$", _said.Lines[1]);
    }

    [Fact]
    [Trait("Category", "slow")]
    public void A_repeated_study_reads_its_parts_instead_of_their_simulations_and_has_the_same_result()
    {
        using var folder = new ScenarioFolder();
        string Json(out int reused)
        {
            var jobs = new CachingRunner(new LocalRunner(2), folder["jobs"]);
            CapacityStudy study = StudyRun.Execute(Order, [Load()], jobs, null, null, CancellationToken.None);
            reused = jobs.Reused;
            return CapacityDocument.Text(study with { Effort = study.Effort with { Seconds = 0 } });
        }

        Assert.Equal(Json(out _), Json(out int reused));
        Assert.InRange(reused, 2, 5);
    }

    [Fact]
    public void Progress_is_complete_only_when_the_study_ends()
    {
        using var tally = new ProbeCounter(_said, null, ["slow"], Settings);
        ExperimentDefinition slow = ScenarioReader.ExperimentOf(Slow)!;

        tally.Entered("slow", SearchStage.Done);
        for (int probe = 0; probe < 100; probe++)
            tally.ProbeEnded(slow, virtualSeconds: 1, events: 1, ProbePurpose.Cases);
        tally.Ended();

        Assert.All(_said.Shares.SkipLast(1), share => Assert.InRange(share!.Value, 0, 0.999));
        Assert.Equal(1, _said.Shares[^1]);
    }

    [Fact]
    public void An_estimate_is_shown_unless_it_repeats_the_one_before()
    {
        using var tally = new ProbeCounter(_said, null, ["a"], Settings);

        tally.Estimated(new("a", 500, KneeBasis.Calculated));
        foreach (double tps in new[] { 500, 500.2, 480 })
            tally.Estimated(new("a", tps, KneeBasis.Simulated));

        Assert.Equal(["tps=500 basis=calculated", "tps=500 basis=simulated", "tps=480 basis=simulated"],
            _said.Lines.Select(line => line["estimate scenario=a ".Length..]));
    }

    [Fact]
    public void The_effort_counts_events_by_purpose()
    {
        using var tally = new ProbeCounter(null, null, ["slow"], Settings);
        LoadedScenario scenario = Load();

        tally.ProbeEnded(scenario.Experiment, 1, 10, ProbePurpose.Knee);
        tally.ProbeEnded(scenario.Experiment, 4, 40, ProbePurpose.Recommendation);
        tally.ProbeEnded(scenario.Experiment, 8, 80, ProbePurpose.Knee);

        StudyEffort effort = tally.Effort(1);
        Assert.Equal((3, 13), (effort.Probes, effort.VirtualSeconds));
        Assert.Equal((90, 40), (effort.Events[ProbePurpose.Knee], effort.Events[ProbePurpose.Recommendation]));
    }

    [Fact]
    public async Task The_first_knees_are_known_when_each_scenario_has_a_simulated_one_or_is_done()
    {
        using var tally = new ProbeCounter(null, null, ["a", "b"], Settings);

        tally.Estimated(new("a", 500, KneeBasis.Simulated));
        tally.Estimated(new("b", 500, KneeBasis.Calculated));
        Assert.False(tally.FirstKnees.IsCompleted);

        tally.Entered("b", SearchStage.Done);
        await tally.FirstKnees.WaitAsync(Deadline);
    }

    [Fact]
    public void The_subject_of_a_study_is_guessed_from_its_claims() => Assert.Equal("option-b",
        new StudyClaims().MostClaimedFirst([Load(), Load("name=option-b")])[0].Experiment.Name);

    [Fact]
    [Trait("Category", "slow")]
    public void The_number_of_jobs_changes_neither_the_result_nor_the_effort()
    {
        JsonObject Study(int slots)
        {
            CapacityStudy study = StudyRun.Execute(Order, [Load()], new LocalRunner(slots), null, null, CancellationToken.None);
            Assert.True(study.Effort.Events[ProbePurpose.Recommendation] > 0);
            return CapacityDocument.Build(study with { Effort = study.Effort with { Seconds = 0, Jobs = 0 } });
        }

        Assert.Equal(Study(1).ToJsonString(), Study(3).ToJsonString());
    }

    private static LoadedScenario Load(params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Slow, "slow.yaml", overrides);
        return new LoadedScenario("slow.yaml", overrides, reading.Experiment!, reading);
    }

    /// <summary>Its jobs end only when they are cancelled.</summary>
    private sealed class EndlessJobs(int slots, Action begun) : IJobRunner
    {
        public int Slots => slots;

        public Task<TResult> RunAsync<TResult>(IJob<TResult> job, CancellationToken cancellation)
            where TResult : class
        {
            begun();
            return new TaskCompletionSource<TResult>().Task.WaitAsync(cancellation);
        }
    }

    private sealed class Announcements : IProgressDisplay, IProgressTask
    {
        public List<string> Lines { get; } = [];

        public List<double?> Shares { get; } = [];

        public IProgressTask Begin(string name) => this;

        public void Announce(string kind, string text, IReadOnlyList<ProgressFact> facts) =>
            Lines.Add($"{kind} {string.Join(' ', facts.Select(f => $"{f.Key}={f.Value}"))}");

        public void Say(string line) => Lines.Add(line);

        public void Note(string line) => Lines.Add(line);

        public void Show(double? share, string text, IReadOnlyList<ProgressFact>? facts = null) => Shares.Add(share);

        public void Dispose()
        {
            // It holds nothing.
        }
    }
}
