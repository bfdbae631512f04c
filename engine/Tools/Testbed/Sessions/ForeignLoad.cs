using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Systems;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed.Sessions;

/// <summary>The CPU time that others took in the measurement window of a live run: other programs, and the host of a virtual machine. Only
/// Linux tells.</summary>
public sealed class ForeignLoad
{
    /// <summary>The code of the warning of a run that others disturbed.</summary>
    public const string WarningCode = "live.machine-busy";

    /// <summary>Guess: a run counts as disturbed if others took more than this share of the machine.</summary>
    public const double ShareMax = 0.08;

    // Guesses of the most that kernel and hypervisor take for the run's own disk. Repeating the run would not remove that.
    private const double OwnNanosecondsPerRead = 20_000;
    private const double OwnNanosecondsPerWrittenByte = 1;

    private readonly RemoteHost[] _hosts;
    private (Duration At, ProcessorTicks Ticks, TimeSpan OwnCpu)? _first;
    private (Duration At, ProcessorTicks Ticks, TimeSpan OwnCpu)? _last;

    private ForeignLoad(RemoteHost[] hosts) => _hosts = hosts;

    /// <summary>Watches each machine of a run.</summary>
    internal static ForeignLoad[] Of(LiveRunOptions run) => run.Hosts is not { } hosts ? [new ForeignLoad([])]
        : [.. hosts.OfType<RemoteHost>().GroupBy(h => KernelOf(h.Machine.Hardware)).Select(machine => new ForeignLoad([.. machine]))];

    /// <summary>Reads the counters of the system if a run is in its window, at most twice a second.</summary>
    internal void Sample(VirtualTime time, ExperimentDefinition experiment)
    {
        Duration at = time - VirtualTime.Zero;
        // What a silent host used is not known, and would count as foreign.
        if (at < experiment.Warmup || (at - (_last?.At ?? Duration.Zero)).Seconds < 0.5 || _hosts.Any(h => h.State.Silence.Seconds > 0.5)
            || (_hosts.Length == 0 ? SystemCalls.Current.ReadTicks() : _hosts[0].Ticks) is not { } ticks)
            return;
        _last = (at, ticks, Environment.CpuUsage.TotalTime);
        _first ??= _last;
    }

    /// <summary>Adds their share to the outcome of the run, with a warning if it is too large.</summary>
    internal LiveOutcome AddTo(LiveOutcome seen)
    {
        int processors = _last?.Ticks.Processors ?? 1;
        double outside = Share(seen.Usage) * processors;
        double share = Math.Max(0, outside - CoresForOwnDisk(seen.Usage)) / processors;
        string machine = _hosts.Length == 0 ? "this machine" : $"the machine of {string.Join(", ", _hosts.Select(h => h.Machine.Id))}";
        var busy = new Warning(WarningCode, FormattableString.Invariant(
            $"Other programs or virtual machines took {share * 100:0} % of {machine}, so the nodes were slower than they can be."));
        return seen with
        {
            ForeignShare = Math.Max(seen.ForeignShare, share),
            OutsideCores = Math.Max(seen.OutsideCores, outside),
            Result = share > ShareMax ? seen.Result with { Warnings = [.. seen.Result.Warnings, busy] } : seen.Result,
        };
    }

    /// <summary>The counters are those of a whole kernel, whichever of its processors a host may use.</summary>
    private static string KernelOf(string hardware) => hardware.Split('/')[0];

    private double CoresForOwnDisk(ProcessorUsage own)
    {
        if (_first?.At is not { } from || _last?.At is not { } until || from == until)
            return 0;
        IEnumerable<NodeId> here = _hosts.Length == 0 ? own.Ids : own.Ids.Intersect(_hosts.SelectMany(host => host.Nodes));
        UsageSample[] used = [.. here.Select(node => own.Of(node, from, until))];
        double reads = used.Sum(node => node.Store.DataBlocks + node.Store.OtherBlocks), written = used.Sum(node => node.WrittenBytes);
        return ((reads * OwnNanosecondsPerRead) + (written * OwnNanosecondsPerWrittenByte)) / (until - from).Nanoseconds;
    }

    /// <summary>Time that the host stole is measured against the time that was wanted, since an idle core loses none. It is added apart,
    /// because the CPU time of a process can include it.</summary>
    private double Share(ProcessorUsage own)
    {
        if (_first is not var (from, first, ownFrom) || _last is not var (until, last, ownUntil) || last.Used == first.Used)
            return 0;
        (double used, double stolen) = (last.Used - first.Used, last.Stolen - first.Stolen);
        double cores = _hosts.Length == 0 ? own.Nodes(from, until) + own.Driver(from, until) : _hosts.Sum(h => own.On(h, from, until));
        // The coordinator is part of the run, also where it shares the machine of a host.
        if (_hosts.Length > 0 && KernelOf(_hosts[0].Machine.Hardware) == KernelOf(ThisMachine.Hardware))
            cores += (ownUntil - ownFrom).TotalSeconds / (until - from).Seconds;
        return Math.Min(1, Math.Max(0, (used / (last.All - first.All)) - (cores / last.Processors)) + (stolen / (used + stolen)));
    }
}
