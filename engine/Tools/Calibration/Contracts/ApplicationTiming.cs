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

    private const long RoundNs = 200_000_000;

    private readonly IApplication _application;
    private readonly AccountValues _values = new();
    private readonly CancellationToken _cancellation;

    private ApplicationTiming(IApplication application, CancellationToken cancellation) =>
        (_application, _cancellation) = (application, cancellation);

    /// <summary>Measures the CPU time of each kind that occurs in a <see cref="TimedSample"/>.</summary>
    /// <exception cref="FaultyApplicationException">The application cannot be run, or all transactions of a kind are invalid.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static ApplicationCosts Of(HostedApplication hosted, CancellationToken cancellation)
    {
        if (hosted.Problems is [var problem, ..])
            throw new FaultyApplicationException(problem);
        var timing = new ApplicationTiming(hosted.Code, cancellation);
        return timing.Measure(new TimedSample(hosted.Code, cancellation).Record());
    }

    private FaultyApplicationException AllInvalid(int kind, Exception first) => new(
        $"{_application.GetType().Name}.Execute failed for every transaction of the kind {_application.Kinds[kind]}, first with " +
        $"{first.GetType().Name}: {first.Message.TrimEnd('.')}; correct Execute or Generate", first);

    private ApplicationCosts Measure(RecordedCall[][] sample)
    {
        (int Kind, RecordedCall[] Calls)[] kinds = [.. sample.Index().Where(kind => kind.Item.Length > 0)];
        foreach ((int kind, RecordedCall[] calls) in kinds.Where(kind => kind.Calls.All(call => call.Failure is not null)))
            throw AllInvalid(kind, calls[0].Failure!);
        List<double[]> rounds = [];
        for (int round = 0; round < WarmUpRounds + Rounds; round++)
            rounds.Add([.. kinds.Select(kind => KindNs(kind.Calls, RoundNs / kinds.Length))]);
        rounds.RemoveRange(0, WarmUpRounds);
        KindCost[] costs = [.. kinds.Select((kind, i) =>
            new KindCost(_application.Kinds[kind.Kind], CalibratedTable.Rounded(rounds.Average(round => round[i])))
            {
                // Rounded down, so that 100 % means all.
                Declined = 100 * kind.Calls.Count(call => !call.TookEffect) / kind.Calls.Length / 100.0,
            })];
        if (costs.FirstOrDefault(cost => cost.CpuNs > Payments.CpuNsMax) is { } slow)
            throw new FaultyApplicationException($"a transaction of the kind {slow.Name} takes more than a second; split its work");
        double spread = (rounds.Max(round => round.Sum()) / rounds.Average(round => round.Sum())) - 1;
        return new ApplicationCosts(_application.Name, _application.Version, costs)
        {
            Uncertainty = Math.Round(Math.Min(UncertaintyMin + spread, CostTable.UncertaintyMax), 2),
            Source = $"measured: {sample.Sum(calls => calls.Length)} generated transactions in a loop on one core",
        };
    }

    /// <summary>A real load may have fewer refusals than the sample, and those are usually quick. So this is the mean of the calls that
    /// took effect, or the mean of all calls if that is higher.</summary>
    private double KindNs(RecordedCall[] calls, long sliceNs)
    {
        RecordedCall[] applied = Array.FindAll(calls, call => call.TookEffect);
        return applied.Length == 0 || applied.Length == calls.Length ? MeanNs(calls, sliceNs)
            : Math.Max(MeanNs(applied, sliceNs / 2), MeanNs(calls, sliceNs / 2));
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
