using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>The titles of charts and tables of a run report. Each one states the finding in one sentence.</summary>
internal static class Findings
{
    /// <summary>If the committed rate is below this share of the offered rate, the system is saturated.</summary>
    public const double CarriedShare = LoadShares.Carried;

    /// <summary>The operations of clients on the key-value store; empty when there were none.</summary>
    public static string Operations(RunResult result)
    {
        if (result.Operations is not { } operations)
            return "";
        string clients =
            $"{NumberFormat.Plural(operations.Invoked, "operation")} of {NumberFormat.Plural(operations.Clients, "client")} on a "
                + $"{(operations.Model == "register" ? "register" : "key-value store")}";
        string reads =
            $"{NumberFormat.Count(operations.ReadsByFollowers)} of "
                + $"{NumberFormat.Plural(operations.ReadsByLeaders + operations.ReadsByFollowers, "read")} answered by followers";
        return $"{clients}: {operations.Verdict}; {NumberFormat.Count(operations.Completed)} completed, "
            + $"{NumberFormat.Count(operations.Failed)} failed, {NumberFormat.Count(operations.Unknown)} unknown; {reads}";
    }

    public static string Throughput(RunResult result)
    {
        Throughput t = result.Throughput.ForClients();
        if (t.OfferedTps <= 0)
            return "No load was offered in the window";
        if (t.CommittedTps <= 0)
            return $"Of {NumberFormat.Short(t.OfferedTps)} TPS offered, none was committed";
        if (RunJudgement.Saturated(result))
            return $"Of {NumberFormat.Short(t.OfferedTps)} TPS offered, {NumberFormat.Short(t.CommittedTps)} "
                + $"{(NumberFormat.Short(t.CommittedTps) == "1" ? "was" : "were")} committed";
        if (RunJudgement.CommittedLess(t) && !Verdict.RatesLookEqual(t))
        {
            return $"{NumberFormat.Short(t.CommittedTps)} TPS committed of {NumberFormat.Short(t.OfferedTps)} offered: the others became "
                + "final after the window";
        }
        if (RunJudgement.HasEarlier(t) && !Verdict.RatesLookEqual(t))
            return $"{NumberFormat.Short(t.CommittedTps)} TPS committed, more than the {NumberFormat.Short(t.OfferedTps)} offered: some "
                + "was due before the window";
        return result.Consensus.StandstillMs > 0
            ? $"{NumberFormat.Short(t.CommittedTps)} TPS committed, despite {NumberFormat.Elapsed(result.Consensus.StandstillMs)} "
                + "without a commit"
            : $"{NumberFormat.Short(t.CommittedTps)} TPS committed, as many as were offered";
    }

    public static string Finality(RunResult result)
    {
        if (result.Finality is not { P50: { } p50, P99: { } p99 } || result.FinalityCurve.Count == 0)
            return "No transaction due in the window became final";
        if (result.Finality.IsAtLeast(99))
        {
            string known = result.Finality.IsAtLeast(50) ? $"half of all take {Bound.Of(result.Finality, "p50")}"
                : $"half of all within {NumberFormat.Milliseconds(p50)}, p99 {Bound.Of(result.Finality, "p99")}";
            return Capital($"{known}: {Bound.NotFinal(result.Finality)}");
        }
        string half = $"half of all within {NumberFormat.Milliseconds(p50)}";
        return p50 > 0 && p99 > 3 * p50
            ? Capital($"{half}, the slowest 1 % above {NumberFormat.Milliseconds(p99)}")
            : Capital($"{half}, 99 % within {NumberFormat.Milliseconds(p99)}");
    }

    public static string Phases(RunResult result)
    {
        (string Name, Phase Phase)[] phases = PhasesInOrder(result);
        double total = phases.Sum(p => p.Phase.Mean ?? 0);
        if (total <= 0)
            return "No transaction passed all phases";
        (string name, Phase longest) = phases.MaxBy(p => p.Phase.Mean ?? 0);
        return $"{name} takes {NumberFormat.Percent(longest.Mean!.Value / total)} of the mean finality of "
            + $"{NumberFormat.Milliseconds(result.Finality.Mean ?? total)}";
    }

    public static (string Name, Phase Phase)[] PhasesInOrder(RunResult result) =>
        [("Admission", result.Phases.Admission), ("Batching", result.Phases.Batching), ("Dissemination", result.Phases.Dissemination),
         ("Ordering", result.Phases.Ordering), ("Apply", result.Phases.Apply)];

    public static string Memory(RunResult result)
    {
        if (result.MemoryShortages.Count > 0)
            return $"{NumberFormat.Plural(result.MemoryShortages.Count, "container")} cannot hold "
                + $"{(result.MemoryShortages.Count == 1 ? "its" : "their")} fixed memory";
        int killed = result.Containers.Count(c => c.MemoryKills > 0);
        if (killed > 0)
            return $"{NumberFormat.Plural(killed, "container")} killed for exceeding the memory limit";
        if (Worst(result) is not { } worst)
            return "No memory was measured";
        return $"The fullest container holds {NumberFormat.Percent(Share(worst))} of its limit";
    }

    public static string Utilisation(RunResult result)
    {
        if (result.Containers.Count == 0)
            return "No container was measured";
        (string Name, double Use) busiest = result.Containers
            .SelectMany(c => new[] { ("CPU of " + c.Id, c.CpuUtilisation), ("NIC egress of " + c.Id, c.EgressUtilisation),
                ("NIC ingress of " + c.Id, c.IngressUtilisation), ("Disk of " + c.Id, c.DiskUtilisation) })
            .MaxBy(u => u.Item2);
        return $"{busiest.Name} is the busiest, {NumberFormat.Percent(busiest.Use)} of the window";
    }

    public static string Containers(RunResult result)
    {
        int narrow = result.Containers.Count(c => Share(c) > LoadShares.Saturated);
        int busy = result.Containers.Count(c => Busy(c) > LoadShares.Saturated);
        return (narrow, busy) switch
        {
            (0, 0) => "No container is short of memory, cores, NIC or disk",
            (_, 0) =>
                $"{NumberFormat.Word(narrow)} of {NumberFormat.Plural(result.Containers.Count, "container")} "
                    + $"{(narrow == 1 ? "is" : "are")} short of memory, none of cores, NIC or disk",
            (0, _) =>
                $"{NumberFormat.Word(busy)} of {NumberFormat.Plural(result.Containers.Count, "container")} {(busy == 1 ? "has" : "have")} "
                    + "a resource that is busy almost all the time",
            _ =>
                $"{NumberFormat.Word(narrow)} of {NumberFormat.Plural(result.Containers.Count, "container")} "
                    + $"{(narrow == 1 ? "is" : "are")} short of memory, {NumberFormat.WordInside(busy)} of cores, NIC or disk",
        };
    }

    public static string Leaders(RunResult result)
    {
        int leaders = result.Leaders.Select(l => l.Leader).Distinct().Count();
        return leaders switch
        {
            0 => "No node became leader",
            1 when result.Leaders.Count == 1 => $"{result.Leaders[0].Leader} led for the whole run",
            1 => $"{result.Leaders[0].Leader} was the only leader, {result.Leaders.Count} times",
            _ =>
                $"{NumberFormat.Word(leaders)} nodes led, {NumberFormat.Plural(result.Elections.Count(e => e.StartMs > 1), "interval")} "
                    + "without a leader after the first election",
        };
    }

    /// <summary>Counts the intervals without a leader. The one before the first election is mentioned separately.</summary>
    public static string Elections(RunResult result)
    {
        int start = result.Elections.Count(e => e.StartMs <= 1);
        int later = result.Elections.Count - start;
        return later switch
        {
            0 => start == 0 ? "A leader had a quorum all the time" : "A leader had a quorum all the time after the first election",
            1 => $"One interval without a leader{(start > 0 ? " after the first election" : "")}",
            _ => $"{NumberFormat.Word(later)} intervals without a leader{(start > 0 ? " after the first election" : "")}",
        };
    }

    /// <summary>The fault that explains an interval without a leader; null when there is none.</summary>
    public static FaultSpan? FaultBehind(RunResult result, ElectionRow election) => FaultNear(result, election.StartMs, election.EndMs);

    /// <summary>The fault that explains an interval without progress: one that was active during it or had ended less than a second before.
    /// If there are several, the one that began closest to the start of the interval, which can lie slightly before the fault because it is
    /// the time of the last commit.</summary>
    public static FaultSpan? FaultNear(RunResult result, double startMs, double endMs) => result.Faults
        .Where(f => f.StartMs < endMs && startMs <= f.EndMs + 1_000 && f.EndMs > f.StartMs)
        .MinBy(f => Math.Abs(f.StartMs - startMs));

    public static ContainerFigures? Worst(RunResult result) => result.Containers.MaxBy(Share);

    public static double Share(ContainerFigures container) =>
        container.MemoryLimit > 0 ? (double)container.MemoryPeak / container.MemoryLimit : 0;

    public static double Busy(ContainerFigures container) =>
        Math.Max(Math.Max(container.CpuUtilisation, container.DiskUtilisation),
            Math.Max(container.EgressUtilisation, container.IngressUtilisation));

    private static string Capital(string text) => char.ToUpperInvariant(text[0]) + text[1..];
}
