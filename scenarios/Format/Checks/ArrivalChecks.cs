using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks bursts, traces and retries: are they possible, and can a run handle them?</summary>
internal static class ArrivalChecks
{
    private const long MaxPeriods = 100_000;
    private const double MaxWaiting = 20e6;

    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, ReadContext context)
    {
        if (!root.TryGet(ScenarioKeys.Workload, out KeyValues? workload))
            return;
        Retry(workload, context);
        if (!workload.TryGet(WorkloadKeys.Arrival, out Either<ArrivalProcess>? arrival) || arrival.Group is not { } group
            || !root.TryGet(ScenarioKeys.Warmup, out Duration warmup) || !root.TryGet(ScenarioKeys.Duration, out Duration duration))
            return;
        if (group.TryGet(WorkloadKeys.Burst, out KeyValues? burst))
            Burst(burst, warmup + duration, context);
        if (group.TryGet(WorkloadKeys.Rates, out IReadOnlyList<ListItem<double>>? rates))
            Trace(group, rates, warmup + duration, context);
    }

    private static void Burst(KeyValues burst, Duration loadTime, ReadContext context)
    {
        double factor = burst.Get(WorkloadKeys.BurstFactor);
        Duration on = burst.Get(WorkloadKeys.BurstOn);
        Duration period = on + burst.Get(WorkloadKeys.BurstOff);
        double most = (double)period.Nanoseconds / on.Nanoseconds;
        if (factor > most)
        {
            context.Errors.Add(burst.At(WorkloadKeys.BurstFactor), burst.PathOf(WorkloadKeys.BurstFactor),
                FormattableString.Invariant($"the factor is {factor}; with `on` {on} in each period of {period} it must be ")
                + FormattableString.Invariant($"at most {Math.Floor(most * 1000) / 1000}, or the mean exceeds the rate of the stages"));
        }
        if (loadTime.Nanoseconds / period.Nanoseconds > MaxPeriods)
            context.Errors.Add(burst.Node, burst.Path,
                $"the load lasts {loadTime}, which is more than {MaxPeriods} periods of {period}; make `on` or `off` longer");
    }

    private static void Trace(KeyValues group, IReadOnlyList<ListItem<double>> rates, Duration loadTime, ReadContext context)
    {
        string path = group.PathOf(group.At(WorkloadKeys.Rates) is Yaml.ScalarNode ? WorkloadKeys.Trace : WorkloadKeys.Rates);
        Duration step = Building.WorkloadBuilder.StepOf(group);
        long needed = (loadTime.Nanoseconds + step.Nanoseconds - 1) / step.Nanoseconds;
        string Seconds(int steps) => FormattableString.Invariant($"{steps * step.Seconds:0.###}s");
        if (rates.Count < needed)
            context.Errors.Add(group.At(WorkloadKeys.Rates), path,
                $"the trace ends after {Seconds(rates.Count)}; it must cover warmup and duration, {loadTime}");
        else if (rates.Take((int)needed).All(r => r.Value == 0))
            context.Errors.Add(group.At(WorkloadKeys.Rates), path,
                $"the trace is 0 throughout warmup and duration, {loadTime}; at least one rate must be above 0"
                + (rates.TakeWhile(r => r.Value == 0).Count() is var idle && idle < rates.Count
                    ? $". Its load begins after {Seconds(idle)}, so make `duration` longer" : ""));
    }

    private static void Retry(KeyValues workload, ReadContext context)
    {
        if (!workload.TryGet(WorkloadKeys.Retry, out Either<string>? retry) || retry.Group is not { } policy)
            return;
        double peak = workload.Readable(WorkloadKeys.Stages)
            .Select(s => VariantShape.Is(s.Value, WorkloadKeys.Steady)
                ? s.Value.Get(WorkloadKeys.StageRate) : s.Value.Get(WorkloadKeys.RampTo))
            .Select(r => r.PerSecond).DefaultIfEmpty(0).Max();
        double waiting = peak * policy.Get(WorkloadKeys.RetryAfter).Seconds * policy.Get(WorkloadKeys.RetryMax);
        if (waiting > MaxWaiting)
        {
            context.Errors.Add(policy.Node, policy.Path,
                FormattableString.Invariant($"at the highest rate, up to {waiting:0} transactions could wait for a retry ")
                + FormattableString.Invariant($"(rate x after x max); at most {MaxWaiting:0} are allowed: lower `after` or `max`"));
        }
    }
}
