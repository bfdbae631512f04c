using System.Diagnostics;
using Aurigraph.Fuzzing.Cores;
using Aurigraph.Fuzzing.Drawing;
using Aurigraph.Measurement;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;

namespace Aurigraph.Fuzzing;

/// <summary>Runs many seeds in parallel, and groups those that fail in the same way.</summary>
public sealed class Campaign
{
    private readonly Func<ulong, Draw> _draw;
    private readonly IJobRunner _runner;
    private readonly Coverage _coverage = new();
    private readonly SortedDictionary<string, SortedList<ulong, SeedRun>> _failures = new(StringComparer.Ordinal);
    private readonly Stopwatch _watch = new();
    private readonly SortedList<ulong, string> _skipped = [];
    private readonly List<ulong> _seeds = [];
    private ulong? _next;
    private double _virtualSeconds;
    private Resumptions _resumptions = Resumptions.None;
    private ApplicationCalls _calls = ApplicationCalls.None;

    /// <summary>Creates a campaign that runs a number of seeds at a time in this process.</summary>
    public Campaign(Func<ulong, ScenarioReading> scenarioOf, int jobs)
        : this(scenarioOf, new LocalRunner(jobs))
    {
    }

    /// <summary>Creates a campaign of simulated networks.</summary>
    /// <param name="scenarioOf">Returns the scenario of a seed. Called from several threads. Seeds with an invalid scenario are skipped:
    /// the faults are random, and with some seeds none fits.</param>
    /// <param name="runner">Runs the seeds.</param>
    public Campaign(Func<ulong, ScenarioReading> scenarioOf, IJobRunner runner)
        : this(seed => DrawOf(seed, scenarioOf(seed)), runner)
    {
    }

    private Campaign(Func<ulong, Draw> draw, IJobRunner runner) => (_draw, _runner) = (draw, runner);

    /// <summary>The features that the scenarios of the seeds have; null if they are not drawn.</summary>
    public FeatureSpace? Features { get; init; }

    /// <summary>Creates a campaign of consensus cores alone. See <see cref="WatchedCores"/>.</summary>
    public static Campaign OfCores(IJobRunner runner) => new(seed => new Draw(new CoreJob(seed)), runner);

    /// <summary>Runs seeds in order, until the last one or until a deadline.</summary>
    /// <param name="first">The first seed.</param>
    /// <param name="last">The last seed.</param>
    /// <param name="limit">No seed starts after this time; negative for no limit.</param>
    /// <param name="progress">Called after each seed, from one thread at a time; may be null.</param>
    /// <param name="cancellation">Ends the campaign early. Its result holds the seeds that were completed.</param>
    public CampaignResult Run(
        ulong first, ulong last, TimeSpan limit, Action<CampaignResult>? progress = null, CancellationToken cancellation = default)
    {
        _next = first;
        _watch.Start();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        List<Task<Attempt>> running = [];
        try
        {
            while (true)
            {
                while (running.Count < _runner.Slots && HasTime(limit) && Next(last) is { } seed)
                    running.Add(Task.Run(() => AttemptAsync(seed, stop.Token), stop.Token));
                if (running.Count == 0)
                    return FinalResult();
                Task<Attempt> ended = Task.WhenAny(running).GetAwaiter().GetResult();
                running.Remove(ended);
                Attempt attempt = ended.GetAwaiter().GetResult();
                if (attempt.Run is null)
                    _skipped.Add(attempt.Seed, attempt.Error);
                else
                    Add(attempt.Run);
                progress?.Invoke(Result());
            }
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            return FinalResult(); // The seeds in progress do not count.
        }
        finally
        {
            stop.Cancel();
        }
    }

    private async Task<Attempt> AttemptAsync(ulong seed, CancellationToken cancellation)
    {
        (IJob<SeedRun>? job, string error) = _draw(seed);
        return new Attempt(seed, job is null ? null : await _runner.RunAsync(job, cancellation).ConfigureAwait(false), error);
    }

    private static Draw DrawOf(ulong seed, ScenarioReading scenario) => scenario.IsValid
        ? new Draw(new SeedJob(seed, scenario.OwnYaml, scenario.Experiment))
        : new Draw(null, scenario.Errors[0].ToString());

    private bool HasTime(TimeSpan limit) => limit < TimeSpan.Zero || _watch.Elapsed < limit;

    private ulong? Next(ulong last)
    {
        ulong? seed = _next <= last ? _next : null;
        _next = seed < last ? seed + 1 : null; // Null after the last seed, which may be the largest number.
        return seed;
    }

    private void Add(SeedRun run)
    {
        _seeds.Add(run.Seed);
        _virtualSeconds += run.VirtualSeconds;
        _coverage.Add(run.Coverage);
        _resumptions = _resumptions.With(run);
        _calls = _calls.With(run.Calls);
        if (run.Finding is not { } finding)
            return;
        if (!_failures.TryGetValue(finding.Signature, out SortedList<ulong, SeedRun>? alike))
            _failures.Add(finding.Signature, alike = []);
        alike.Add(run.Seed, run);
    }

    private CampaignResult FinalResult() =>
        Result() with { Pairs = Features is null ? null : new FeaturePairs(Features.Pairs, Features.NeverMetIn(_seeds)) };

    private CampaignResult Result() => new(_seeds.Count, _watch.Elapsed.TotalSeconds, _virtualSeconds, _coverage,
        [.. _failures.Values.Select(f => new Failure(f.Values[0], [.. f.Keys])).OrderByDescending(f => f.Seeds.Count)],
        _skipped.Count, _skipped.Values.FirstOrDefault())
    {
        Resumptions = _resumptions,
        Calls = _calls,
    };

    /// <summary>The job of a seed, or why it has none.</summary>
    private sealed record Draw(IJob<SeedRun>? Job, string Error = "");

    private sealed record Attempt(ulong Seed, SeedRun? Run, string Error);
}

/// <summary>The result of a campaign so far.</summary>
/// <param name="Seeds">How many seeds were run.</param>
/// <param name="Seconds">How long that took.</param>
/// <param name="VirtualSeconds">The sum of their virtual times.</param>
/// <param name="Coverage">The rare events of all runs.</param>
/// <param name="Failures">The different ways to fail, the most frequent first.</param>
/// <param name="Skipped">How many seeds were not run because their scenario was invalid. <paramref name="Seeds"/> does not include
/// them.</param>
/// <param name="SkipReason">What was wrong with the first of them; null if there is none.</param>
public sealed record CampaignResult(long Seeds, double Seconds, double VirtualSeconds, Coverage Coverage, IReadOnlyList<Failure> Failures,
    int Skipped = 0, string? SkipReason = null)
{
    /// <summary>How soon commits resumed.</summary>
    public Resumptions Resumptions { get; init; } = Resumptions.None;

    /// <summary>Which features have met; null if none are drawn, and while the campaign runs.</summary>
    public FeaturePairs? Pairs { get; init; }

    /// <summary>The first call of a <see cref="CallSample"/> on which two processes differ; null if there is none.</summary>
    public Finding? BetweenProcesses { get; init; }

    internal ApplicationCalls Calls { get; init; } = ApplicationCalls.None;

    /// <summary>The same result, with warnings about the application as a whole.</summary>
    public CampaignResult With(IReadOnlyList<Warning> warnings) =>
        this with { Calls = Calls with { OfCampaign = [.. Calls.OfCampaign, .. warnings] } };

    /// <summary>The completed share of a campaign with these limits, from 0 to 1.</summary>
    public double ShareOf(ulong first, ulong last, TimeSpan limit) =>
        limit < TimeSpan.Zero ? (Seeds + Skipped) / ((double)(last - first) + 1) : Math.Min(1, Seconds / limit.TotalSeconds);
}

/// <summary>The pairs of features in a campaign.</summary>
/// <param name="Possible">How many pairs one scenario can have.</param>
/// <param name="NeverMet">The names of those that no seed had.</param>
public sealed record FeaturePairs(int Possible, IReadOnlyList<string> NeverMet);

/// <summary>Seeds that fail in the same way.</summary>
/// <param name="First">The run of the lowest seed.</param>
/// <param name="Seeds">The seeds, in order.</param>
public sealed record Failure(SeedRun First, IReadOnlyList<ulong> Seeds);
