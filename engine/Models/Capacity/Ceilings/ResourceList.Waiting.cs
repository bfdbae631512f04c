using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <content>Limits on work in progress: the rate is at most the limit divided by the time that a transaction counts against it (Little's
/// law).</content>
internal sealed partial class ResourceList
{
    private const string Law = "window";

    private (double Tps, LatencyFloorModel Model)? _times;

    private long BytesPerTransaction => _experiment.TransactionBytes;

    private double LargestShare => _layout.Origins.Max(o => o.Share);

    private IEnumerable<ResourceModel> Waiting()
    {
        bool through = _experiment.Consensus.Dissemination == DisseminationMode.Leader;
        if (_experiment.Mempool.MaxInFlight > 0)
            yield return InFlight();
        yield return Mempool();
        yield return Body();
        yield return OnItsWay(Resources.Uncommitted, "the leader", _experiment.Consensus.MaxUncommittedBytes, t => t.Floor().Ordering,
            ["consensus.maxUncommittedBytes"]);
        if (through)
            yield return OnItsWay(Resources.AppendWindow, "the leader to each follower", _experiment.Network.Window,
                t => t.AppendRound(), ["network.window", "consensus.dissemination"]);
        foreach (ResourceModel rung in Connections(through))
            yield return rung;
    }

    private ResourceModel InFlight()
    {
        MempoolSettings mempool = _experiment.Mempool;
        bool atLeader = mempool.InFlightScope == InFlightScope.Leader;
        return new ResourceModel
        {
            Resource = Resources.InFlightCap,
            Law = Law,
            Keys = ["mempool.maxInFlight", "mempool.inFlightScope"],
            Use = d => d.Tps * Seconds(Times(d).Floor()) / All(d),
            Where = _ => atLeader ? "the leader" : "each admitting node",
            Formula = d =>
                $"{Figures.Scaled(All(d))} in flight / {Figures.Time(Seconds(Times(d).Floor()))} from "
                    + $"{(atLeader ? "appended to applied" : "proposed to final")}",
        };

        double All(Demand demand) => atLeader ? mempool.MaxInFlight : Times(demand).Filled(mempool.MaxInFlight) / LargestShare;

        double Seconds(LatencyFloor floor) => atLeader ? floor.Ordering + floor.Applying : floor.InFlight;
    }

    private ResourceModel Mempool()
    {
        double byNode =
            Math.Min(_experiment.Mempool.MaxTransactions, Math.Floor((double)_experiment.Mempool.MaxBytes.Bytes / BytesPerTransaction));
        bool atRandom = _experiment.Workload.Arrival == ArrivalProcess.Poisson;
        double all = (atRandom ? Math.Min(byNode, ErlangLoss.Offered(byNode, LoadShares.RefusedMax)) : byNode) / LargestShare;
        double full = byNode / LargestShare;
        string places = atRandom
            ? $"{Figures.Scaled(all)} of {Figures.Scaled(full)} transactions (random arrivals, 1 in 1000 refused)"
            : $"{Figures.Scaled(all)} transactions";
        return new ResourceModel
        {
            Resource = Resources.Mempool,
            Law = atRandom ? "loss (Erlang)" : Law,
            Keys = ["mempool.maxBytes", "mempool.maxTransactions"],
            Use = d => d.Tps * Least(Times(d).Floor()),
            UseWithoutRefusals = d => d.Tps * Held(Times(d).Floor()) / all,
            Where = _ => "each admitting node",
            Formula = d =>
            {
                LatencyFloor floor = Times(d).Floor();
                return (Held(floor) / all <= HeldIfFull(floor) / full ? $"{places} / {Figures.Time(Held(floor))}"
                    : $"{Figures.Scaled(full)} transactions / {Figures.Time(HeldIfFull(floor))}") + " from submission to final";
            },
        };

        double Least(LatencyFloor floor) => Math.Min(Held(floor) / all, HeldIfFull(floor) / full);

        static double Held(LatencyFloor floor) => floor.WithoutBatching - floor.Client + (floor.Batching / 2);

        // A full mempool admits transactions just after a batch has left it, so they wait for the whole delay of the next.
        static double HeldIfFull(LatencyFloor floor) => floor.WithoutBatching - floor.Client + floor.Batching;
    }

    /// <summary>Validators return credit after a quarter of the window or after <see cref="Layout.CreditSeconds"/>, whichever comes
    /// first. The batch that completes a quarter is credited at once, so on average they owe an eighth of the window less a quarter of a
    /// batch. Only whole batches are sent, which leaves half a batch unused.</summary>
    private ResourceModel Body()
    {
        double window = LoadWindows.OfBodies(_experiment).Bytes;
        return new ResourceModel
        {
            Resource = Resources.BodyWindow,
            Law = Law,
            Keys = ["batching.window", "deployment.containers[].memory"],
            Use = d => d.Tps * LargestShare * BytesPerTransaction / Allowed(Times(d)),
            Where = _ => "each admitting node",
            Formula = d =>
            {
                (double release, double used) = (Times(d).Release(), Used(Times(d)));
                bool byTime = window / (release + _layout.CreditSeconds) > used / release;
                string way = byTime ? $"{Figures.Bytes(window)} / {Figures.Time(release + _layout.CreditSeconds)}"
                    : $"{Figures.Bytes(used)} of {Figures.Bytes(window)} / {Figures.Time(release)}";
                return $"{way} until credit returns / ({Figures.Number(LargestShare)} x {Figures.Bytes(BytesPerTransaction)} per "
                    + "transaction)";
            },
        };

        double Used(LatencyFloorModel times)
        {
            double owed = Math.Max(0, (window / 8) - (times.BodyBytes / 4));
            return window - Math.Min(owed + (times.BodyBytes / 2), window / 2);
        }

        double Allowed(LatencyFloorModel times)
        {
            double release = times.Release();
            return Math.Max(Used(times) / release, window / (release + _layout.CreditSeconds));
        }
    }

    private ResourceModel OnItsWay(
        string resource, string where, ByteCount window, Func<LatencyFloorModel, double> seconds, IReadOnlyList<string> keys) => new()
    {
        Resource = resource,
        Law = Law,
        Keys = keys,
        Use = d => d.Tps * BytesPerTransaction * seconds(Times(d)) / window.Bytes,
        Where = _ => where,
        Formula = d =>
            $"{Figures.Bytes(window.Bytes)} / {Figures.Time(seconds(Times(d)))} in flight / {Figures.Bytes(BytesPerTransaction)} per "
                + "transaction",
    };

    private IEnumerable<ResourceModel> Connections(bool through)
    {
        int quorum = _experiment.Consensus.Quorum.Size(_layout.ValidatorCount);
        bool hasLoss = _experiment.Network.Default.Loss > 0 || _experiment.Network.Links.Any(l => l.Link.Loss > 0);
        foreach (bool byLoss in hasLoss ? [false, true] : new[] { false })
        {
            (double tps, string where, double round, double loss) = Slowest(through, quorum, byLoss);
            if (double.IsPositiveInfinity(tps))
                continue;
            double window = _experiment.Network.Window.Bytes;
            yield return new ResourceModel
            {
                Resource = byLoss ? Resources.TcpLoss : Resources.Window,
                Law = byLoss ? "TCP with loss" : Law,
                Keys = byLoss ? ["network.links[].loss", "network.default.loss"] : ["network.window", "network.default.latency"],
                Use = d => d.Tps / tps,
                Where = _ => where,
                Formula = _ => byLoss
                    ? $"1460 B / {Figures.Time(round)} x 1.22 / sqrt({Figures.Number(loss)}) on the slowest connection of a quorum, "
                        + $"{Figures.Bytes(MathisLimit.For(loss, Duration.FromSeconds(round)).BytesPerSecond)}/s / "
                        + $"{Figures.Bytes(MathisLimit.For(loss, Duration.FromSeconds(round)).BytesPerSecond / tps)} per transaction"
                    : $"{Figures.Bytes(window)} / {Figures.Time(round)} / {Figures.Bytes(window / round / tps)} per transaction",
            };
        }
    }

    /// <summary>The rate that the slowest connection of the fastest quorum allows. Slower validators lag without delaying
    /// commits.</summary>
    private (double Tps, string Where, double RoundTrip, double Loss) Slowest(bool through, int quorum, bool byLoss)
    {
        (double Tps, string Where, double RoundTrip, double Loss) slowest = (double.PositiveInfinity, "", 0, 0);
        IEnumerable<(int Container, double Share)> senders = through ? [(_layout.Leader, 1.0)]
            : _layout.Origins.Select(o => (o.Container, o.Share)).DistinctBy(o => (PlaceOf(o.Container), o.Share));
        foreach ((int from, double share) in senders)
        {
            List<(double Limit, int To)> limits = [];
            for (int c = 0; c < _containers.Count; c++)
            {
                int receivers = _layout.Validators[c] - (through && c == from ? 1 : 0);
                if (receivers > 0)
                    limits.AddRange(Enumerable.Repeat((Limit(from, c, byLoss), c), receivers));
            }
            int needed = Math.Min(limits.Count, through ? quorum - 1 : quorum);
            if (needed == 0)
                continue;
            (double limit, int to) = limits.OrderByDescending(l => l.Limit).ElementAt(needed - 1);
            double tps = limit / (share * BytesPerTransaction);
            if (tps < slowest.Tps)
                slowest = (tps, $"{_containers[from].Id} to {_containers[to].Id}", _layout.RoundTrip(from, to),
                    _layout.IsLocal(from, to) ? 0 : _layout.Link(from, to).Loss);
        }
        return slowest;
    }

    /// <summary>Without links of their own, all containers that share no machine with a validator reach the validators alike.</summary>
    private int PlaceOf(int container) =>
        _experiment.Network.Links.Count == 0 && !_layout.ValidatorMachines.Contains(_layout.Machine[container]) ? -1 : container;

    private double Limit(int from, int to, bool byLoss)
    {
        double round = _layout.RoundTrip(from, to);
        if (!byLoss)
            return round > 0 ? _experiment.Network.Window.Bytes / round : double.PositiveInfinity;
        return _layout.IsLocal(from, to) ? double.PositiveInfinity
            : MathisLimit.For(_layout.Link(from, to).Loss, Duration.FromSeconds(round)).BytesPerSecond;
    }

    /// <summary>The resources ask one after the other for the same rate, so the last answer is kept.</summary>
    private LatencyFloorModel Times(Demand demand)
    {
        if (_times?.Tps != demand.Tps)
            _times = (demand.Tps, new LatencyFloorModel(_layout, demand.Tps));
        return _times.Value.Model;
    }
}
