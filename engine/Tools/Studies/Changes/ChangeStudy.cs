using System.Collections.Concurrent;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Comparison.Changes;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Summary;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios.Differences;
using Aurigraph.Units;

namespace Aurigraph.Studies.Changes;

/// <summary>Simulates two scenarios, A and B, and A with each single change towards B. All use the same seeds, so that each effect is a
/// difference between pairs of runs.</summary>
public sealed class ChangeStudy
{
    /// <summary>The number of seeds if the user names none.</summary>
    public const int DefaultSeeds = 3;

    private readonly LoadedScenario _a, _b;
    private readonly ulong[] _seeds;
    private readonly ScenarioDifference _difference;

    /// <summary>Each distinct set of B's keys, by <see cref="IdOf"/>, with an experiment for each seed.</summary>
    private readonly Dictionary<string, ExperimentDefinition[]> _variants;

    /// <summary>Plans the study. Nothing is simulated yet.</summary>
    /// <param name="a">The first scenario.</param>
    /// <param name="b">The second.</param>
    /// <param name="seeds">How many seeds, at least 1. They count up from that of the first scenario.</param>
    public ChangeStudy(LoadedScenario a, LoadedScenario b, int seeds)
    {
        ArgumentNullException.ThrowIfNull(a);
        ArgumentNullException.ThrowIfNull(b);
        ArgumentOutOfRangeException.ThrowIfLessThan(seeds, 1);
        (_a, _b) = (a, b);
        _seeds = [.. Enumerable.Range(0, seeds).Select(i => unchecked(a.Experiment.Seed + (ulong)i))];
        _difference = new ScenarioDifference(a.Reading, b.Reading, _seeds);
        IReadOnlyList<string>[] sets = [[], _difference.Keys, .. _difference.Changes.SelectMany(c => new[] { c.Needs, After(c) })];
        _variants = sets.DistinctBy(IdOf).ToDictionary(IdOf, keys => _seeds.Select(seed => _difference.With(keys, seed)).ToArray());
    }

    /// <summary>Estimated bytes of the largest run.</summary>
    public double PeakMemory => _variants.Values.Max(v => SimulationMemory.Peak(v[0]));

    /// <summary>Runs the study.</summary>
    /// <param name="runner">Runs the simulations.</param>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <param name="cancellation">Cancels the study.</param>
    /// <returns>What each change gave, and all figures of A and B for rules.</returns>
    /// <exception cref="OperationCanceledException">The study was cancelled.</exception>
    public async Task<(ChangeAttribution Attribution, ResultComparison Ends)> RunAsync(
        IJobRunner runner, IProgressDisplay? display, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(runner);
        using IProgressTask? progress = display?.Begin("compare");
        (string Id, int Seed)[] jobs = [.. _variants.Keys.SelectMany(id => _seeds.Select((_, seed) => (id, seed)))];
        (string first, string last) = (IdOf([]), IdOf(_difference.Keys));
        ConcurrentDictionary<(string Id, int Seed), string> summaries = new();
        Lock gate = new();
        int done = 0;
        TriedRun[] runs = await JobGroup.AllAsync(jobs, async (job, stop) =>
        {
            RunResult result = await runner.RunAsync(new SimulationJob(_variants[job.Id][job.Seed]), stop).ConfigureAwait(false);
            if (job.Id == first || job.Id == last)
                summaries[job] = SummaryDocument.Text(result);
            lock (gate)
            {
                done++;
                progress?.Show((double)done / jobs.Length, $"{done} of {Counted.Of(jobs.Length, "run")}",
                    [new("runs", $"{done}"), new("of", $"{jobs.Length}")]);
            }
            return TriedRun.Of(result);
        }, cancellation).ConfigureAwait(false);
        ILookup<string, TriedRun> byId = jobs.Zip(runs).ToLookup(r => r.First.Id, r => r.Second);
        TriedChange[] changes = [.. _difference.Changes.Select(c =>
            new TriedChange(c.Keys, c.Needs, c.From, c.To, [.. byId[IdOf(c.Needs)]], [.. byId[IdOf(After(c))]]))];
        Caveats caveats = Caveats.Of(_a.Experiment, _b.Experiment).WithClients(_a.Experiment, _b.Experiment);
        return (new ChangeAttribution(_a.File, _b.File, _seeds, [.. byId[first]], [.. byId[last]], changes) { Caveats = caveats },
            ResultComparison.Of(End(_a.File, first), End(_b.File, last)));

        ResultFile End(string name, string id)
        {
            ResultFile[] files = [.. _seeds.Select((_, seed) => ResultFile.Of(name, name, summaries[(id, seed)]))];
            return files[0].WithRepeats(files[1..]);
        }
    }

    private static IReadOnlyList<string> After(KeyChange change) => [.. change.Needs, .. change.Keys];

    private static string IdOf(IReadOnlyList<string> keys) => string.Join(' ', keys.Order(StringComparer.Ordinal));
}
