using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Calibration.Clocks;
using Aurigraph.Calibration.CostTables;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.Calibration.Contracts;

/// <summary>Times a user's application on one core of this machine: it executes a sample of the application's load once, and then repeats
/// the transactions of each kind. That takes about two seconds, and up to half a minute for slow code.</summary>
internal sealed class ApplicationTiming
{
    /// <summary>Guess: a node shares its caches and cores with other work, which a loop does not show.</summary>
    private const double UncertaintyMin = 0.3;

    /// <summary>In the first rounds, the runtime still optimises the code.</summary>
    private const int WarmUpRounds = 5, Rounds = 5;

    private const long RoundNs = 200_000_000, SampleNsMax = 2_000_000_000;

    private readonly IApplication _application;
    private readonly AccountValues _values = new();
    private readonly CancellationToken _cancellation;

    private ApplicationTiming(IApplication application, CancellationToken cancellation) =>
        (_application, _cancellation) = (application, cancellation);

    /// <summary>Measures the mean CPU time of each kind that occurs in a sample with a million equally popular accounts.</summary>
    /// <exception cref="FaultyApplicationException">The application cannot be run, or all transactions of a kind are invalid.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static ApplicationCosts Of(HostedApplication hosted, CancellationToken cancellation)
    {
        if (hosted.Problems is [var problem, ..])
            throw new FaultyApplicationException(problem);
        var timing = new ApplicationTiming(hosted.Code, cancellation);
        return timing.Measure(timing.Record(new Accounts(1_000_000, 0)));
    }

    /// <summary>The transactions of each kind that occurs. Each kind has its own share of the time, so a slow kind hides no rare
    /// one.</summary>
    private RecordedCall[][] Record(Accounts accounts)
    {
        var load = new SampledLoad(_application, accounts);
        Dictionary<int, long> changed = [];
        List<(RecordedCall Call, Exception? Failure)> calls = [];
        long[] spentNs = new long[_application.Kinds.Count];
        while (!load.IsComplete)
        {
            _cancellation.ThrowIfCancellationRequested();
            Transaction made = load.Next();
            if (spentNs[made.Kind] > SampleNsMax / spentNs.Length)
                continue;
            var call = new RecordedCall(made, changed);
            long start = ThreadClock.Nanoseconds;
            foreach (int account in call.Run(_application, _values) ? made.Writes : [])
                changed[account] = _values[account];
            spentNs[made.Kind] += ThreadClock.Nanoseconds - start;
            calls.Add((call, _values.Failure));
        }
        return [.. calls.GroupBy(run => run.Call.Kind).OrderBy(kind => kind.Key).Select(kind => kind.Any(run => run.Failure is null)
            ? kind.Select(run => run.Call).ToArray() : throw AllInvalid(kind.Key, kind.First().Failure!))];
    }

    private FaultyApplicationException AllInvalid(int kind, Exception first) => new(
        $"{_application.GetType().Name}.Execute failed for every transaction of the kind {_application.Kinds[kind]}, first with " +
        $"{first.GetType().Name}: {first.Message.TrimEnd('.')}; correct Execute or Generate", first);

    private ApplicationCosts Measure(RecordedCall[][] kinds)
    {
        List<double[]> rounds = [];
        for (int round = 0; round < WarmUpRounds + Rounds; round++)
            rounds.Add([.. kinds.Select(calls => MeanNs(calls, RoundNs / kinds.Length))]);
        rounds.RemoveRange(0, WarmUpRounds);
        KindCost[] costs = [.. kinds.Select((calls, i) =>
            new KindCost(_application.Kinds[calls[0].Kind], CalibratedTable.Rounded(rounds.Average(round => round[i]))))];
        if (costs.FirstOrDefault(cost => cost.CpuNs > Payments.CpuNsMax) is { } slow)
            throw new FaultyApplicationException($"a transaction of the kind {slow.Name} takes more than a second; split its work");
        double spread = (rounds.Max(round => round.Sum()) / rounds.Average(round => round.Sum())) - 1;
        return new ApplicationCosts(_application.Name, _application.Version, costs)
        {
            Uncertainty = Math.Round(Math.Min(UncertaintyMin + spread, CostTable.UncertaintyMax), 2),
            Source = $"measured: {kinds.Sum(calls => calls.Length)} generated transactions in a loop on one core",
        };
    }

    private double MeanNs(RecordedCall[] calls, long sliceNs)
    {
        (long start, long runs) = (ThreadClock.Nanoseconds, 0);
        do
        {
            _cancellation.ThrowIfCancellationRequested();
            foreach (RecordedCall call in calls)
                call.Run(_application, _values);
            runs += calls.Length;
        }
        while (ThreadClock.Nanoseconds - start < sliceNs);
        return (double)(ThreadClock.Nanoseconds - start) / runs;
    }
}
