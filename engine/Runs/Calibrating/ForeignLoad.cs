using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Live.Runs;
using Aurigraph.Units;

namespace Aurigraph.Runs.Calibrating;

/// <summary>The CPU time that others took in the measurement window of a live run: other programs, and the host of a virtual machine. Only
/// Linux tells.</summary>
internal sealed class ForeignLoad
{
    private const string Counters = "/proc/stat";

    private (Duration At, long Taken, long All)? _first;
    private (Duration At, long Taken, long All) _last;

    /// <summary>Reads the counters of the system if a run is in its window, at most twice a second.</summary>
    public void Sample(VirtualTime time, ExperimentDefinition experiment)
    {
        Duration at = time - VirtualTime.Zero;
        if (at < experiment.Warmup || (at - _last.At).Seconds < 0.5 || !File.Exists(Counters))
            return;
        long[] ticks = [.. File.ReadLines(Counters).First().Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1).Take(8)
            .Select(t => long.Parse(t, CultureInfo.InvariantCulture))];
        // The fields are user, nice, system, idle, iowait, irq, softirq and steal. Interrupts come from the run's own network and disk.
        _last = (at, ticks[0] + ticks[1] + ticks[2] + ticks[7], ticks.Sum());
        _first ??= _last;
    }

    /// <summary>Their share of the machine, from 0 to 1; 0 if it is not known.</summary>
    /// <param name="own">What the run used.</param>
    public double Share(ProcessorUsage own) => _first is not { } first || _last.All == first.All ? 0 : Math.Max(
        0,
        ((double)(_last.Taken - first.Taken) / (_last.All - first.All))
            - ((own.Nodes(first.At, _last.At) + own.Driver(first.At, _last.At)) / Environment.ProcessorCount));
}
