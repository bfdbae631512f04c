using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Live.Runs;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Runs.Live;

/// <summary>The CPU time that others took in the measurement window of a live run: other programs, and the host of a virtual machine. Only
/// Linux tells.</summary>
public sealed class ForeignLoad
{
    /// <summary>The code of the warning of a run that others disturbed.</summary>
    public const string WarningCode = "live.machine-busy";

    /// <summary>Guess: a run counts as disturbed if others took more than this share of the machine.</summary>
    public const double ShareMax = 0.08;

    private const string Counters = "/proc/stat";

    private (Duration At, long Used, long Stolen, long All)? _first;
    private (Duration At, long Used, long Stolen, long All) _last;

    /// <summary>The counters cover all processors of the system, also those that this process may not use.</summary>
    private static int Processors => File.ReadLines(Counters).Count(line => line is ['c', 'p', 'u', >= '0' and <= '9', ..]);

    /// <summary>Reads the counters of the system if a run is in its window, at most twice a second.</summary>
    internal void Sample(VirtualTime time, ExperimentDefinition experiment)
    {
        Duration at = time - VirtualTime.Zero;
        if (at < experiment.Warmup || (at - _last.At).Seconds < 0.5 || !File.Exists(Counters))
            return;
        long[] ticks = [.. File.ReadLines(Counters).First().Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1).Take(8)
            .Select(t => long.Parse(t, CultureInfo.InvariantCulture))];
        // The fields are user, nice, system, idle, iowait, irq, softirq and steal. Interrupts come from the run's own network and disk.
        _last = (at, ticks[0] + ticks[1] + ticks[2], ticks[7], ticks.Sum());
        _first ??= _last;
    }

    /// <summary>Adds their share to the outcome of the run, with a warning if it is too large.</summary>
    internal LiveOutcome AddTo(LiveOutcome seen)
    {
        double share = Share(seen.Usage);
        var busy = new Warning(WarningCode, FormattableString.Invariant(
            $"Other programs or virtual machines took {share * 100:0} % of this machine, so the nodes were slower than they can be."));
        return seen with
        {
            ForeignShare = share,
            Result = share > ShareMax ? seen.Result with { Warnings = [.. seen.Result.Warnings, busy] } : seen.Result,
        };
    }

    /// <summary>Time that the host stole is measured against the time that was wanted, since an idle core loses none. It is added apart,
    /// because the CPU time of a process can include it.</summary>
    private double Share(ProcessorUsage own)
    {
        if (_first is not { } first || _last.Used == first.Used)
            return 0;
        (double used, double stolen) = (_last.Used - first.Used, _last.Stolen - first.Stolen);
        double ours = (own.Nodes(first.At, _last.At) + own.Driver(first.At, _last.At)) / Processors;
        return Math.Min(1, Math.Max(0, (used / (_last.All - first.All)) - ours) + (stolen / (used + stolen)));
    }
}
