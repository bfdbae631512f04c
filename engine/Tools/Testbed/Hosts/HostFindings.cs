using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>What the result of a run says of its hosts: their clocks, and what it lacks because they were silent or lost.</summary>
/// <param name="hosts">The hosts of the run.</param>
/// <param name="start">Start of the run, by its own clock.</param>
internal sealed class HostFindings(IReadOnlyList<IRunHost> hosts, VirtualTime start)
{
    /// <summary>The hosts of a cluster with their clocks; empty for a run on its own machine.</summary>
    public IReadOnlyList<ClusterHost> Figures => [.. hosts.Where(h => h.Machine.Id is not null).Select(FiguresOf)];

    /// <summary>Silences and losses as faults, so that the report shows them beside their effects.</summary>
    /// <param name="end">End of the run, by its own clock.</param>
    public IEnumerable<FaultSpan> Faults(VirtualTime end)
    {
        double At(VirtualTime time) => Math.Max(0, (time - start).Milliseconds);
        foreach (IRunHost host in hosts)
        {
            foreach ((VirtualTime from, VirtualTime until) in host.State.Silences.Where(s => s.Until > start && s.From < end))
                yield return new FaultSpan($"host {host.Machine.Id} did not answer", At(from), At(until));
            if (host.State.Loss is not null && LostAfter(host).Milliseconds < At(end))
                yield return new FaultSpan($"host {host.Machine.Id} was lost", LostAfter(host).Milliseconds, At(end));
        }
    }

    /// <summary>The warnings.</summary>
    /// <param name="unproven">Steps whose cause could only be in the journals of a lost host.</param>
    public IEnumerable<Warning> Warnings(long unproven)
    {
        foreach (IRunHost host in hosts)
        {
            if (host.State.Loss is { } cause)
            {
                yield return new Warning("live.host-lost",
                    $"Host {host.Machine.Id} was lost after {NumberFormat.Seconds(LostAfter(host).Seconds)}: {cause}. From then on its "
                    + "nodes count as down, and the load of its driver is missing from all figures.");
            }
            else if (host.State.Silences.Sum(s => (s.Until - s.From).Seconds) is > 0 and var seconds)
            {
                yield return new Warning("live.host-silent",
                    $"Host {host.Machine.Id} did not answer for {NumberFormat.Seconds(seconds)}. Its journals are complete all the same. "
                    + "Faults that were due meanwhile may have come late.");
            }
        }
        if (unproven > 0)
        {
            yield return new Warning("live.steps-unproven", $"{Counted.With(unproven, "step", "was", "were")} not checked for a quorum, "
                + "because only the journals of a lost host could show it.");
        }
    }

    private ClusterHost FiguresOf(IRunHost host)
    {
        (HostMachine machine, HostClock clock) = (host.Machine, host.Clock);
        double offsetMs = (clock.ToHost(start) - start).Milliseconds;
        return new ClusterHost(machine.Id!, machine.Address, machine.Environment.Cpu, offsetMs, clock.Drift * 1e6, clock.Bound.Milliseconds)
        {
            TimeOfDayOffsetMs = offsetMs + (machine.ClockOrigin - MonotonicClock.Instance.Origin).TotalMilliseconds,
            LostAtMs = host.State.Loss is null ? null : LostAfter(host).Milliseconds,
        };
    }

    private Duration LostAfter(IRunHost host) => new(Math.Max(0, host.Clock.ToRun(host.State.Now).Nanoseconds - start.Nanoseconds));
}
