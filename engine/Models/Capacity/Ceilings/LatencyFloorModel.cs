using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>Adds up the stages of <see cref="LatencyFloor"/> for the busiest admitting node.</summary>
internal sealed class LatencyFloorModel
{
    private readonly Layout _layout;
    private readonly ExperimentDefinition _experiment;
    private readonly CostTable _costs;
    private readonly OriginLoad _origin;
    private readonly double _body;
    private readonly bool _throughLeader;
    private LatencyFloor? _floor;

    public LatencyFloorModel(Layout layout, double tps)
    {
        _layout = layout;
        _experiment = layout.Experiment;
        _costs = _experiment.Costs;
        _origin = OriginLoad.Of(_experiment, layout.Origins, tps, layout.Round())[0];
        _body = _origin.BatchTransactions * _experiment.TransactionBytes;
        _throughLeader = _experiment.Consensus.Dissemination == DisseminationMode.Leader;
    }

    /// <summary>The part of a limit on transactions in flight that whole batches fill. Batches of random sizes leave half of one unused.
    /// One batch is always let through.</summary>
    public double Filled(double transactions) => Math.Max(_origin.BatchTransactions, _origin.IsFull
        ? Math.Floor(transactions / _origin.BatchTransactions) * _origin.BatchTransactions
        : transactions - ((_origin.BatchTransactions - 1) / 2));

    /// <summary>Size of a batch.</summary>
    public double BodyBytes => _body;

    public LatencyFloor Floor() => _floor ??= new(
        _experiment.Workload.ClientLatency.Seconds,
        Admission(),
        _experiment.Batching.Policy == BatchingPolicy.Waiting ? 0
            : Math.Min(_experiment.Batching.MaxDelay.Seconds, Math.Max(0, _origin.BatchTransactions - 1) / _origin.Rate),
        ((_costs.BatchPerTransactionNs * _origin.BatchTransactions) + Digest + Cost(NodeCost.BatchConstant)) / 1e9,
        Dissemination(),
        Ordering(),
        Applying(),
        Message(_layout.Leader, _origin.Container, WireSizes.FinalNotice),
        MeanLatency());

    /// <summary>Seconds from when a body is sent until a quorum can return its credit: dissemination, ordering, commit notice to followers,
    /// applying, credit.</summary>
    public double Release()
    {
        LatencyFloor floor = Floor();
        double news = _layout.ValidatorCount > 1 ? floor.OneWay : 0;
        return floor.Dissemination + floor.Ordering + news + floor.Applying + floor.Notice;
    }

    /// <summary>Seconds from an append to its response, including transfer of bodies and disk writes.</summary>
    public double AppendRound() => Math.Max(1e-9, Followers().DefaultIfEmpty(OwnDisk(WrittenBytes)).Max());

    private double Digest => _costs.HashConstantNs + (_costs.HashPerByteNs * _body);

    /// <summary>Nanoseconds until a sleeping loop works. Without queueing, every message finds it asleep.</summary>
    private double Waking => Cost(NodeCost.WakeUpLatency) + Cost(NodeCost.WakeUp);

    private double Cost(NodeCost cost) => _costs.Node.Of(cost);

    private double AppendBytes => WireSizes.Entry + (_throughLeader ? _body : 0);

    /// <summary>Whether a body is written together with its entry.</summary>
    private bool SharesSync => _throughLeader || _body <= Granularity.SmallBodyBytes;

    private double WrittenBytes => WireSizes.Entry + (SharesSync ? _body : 0);

    private double Admission()
    {
        double group = _origin.Rate / _origin.Groups;
        double check = _experiment.Crypto.Scheme == SignatureScheme.None ? 0
            : CheckNs(group, _layout.Containers[_origin.Container], _experiment.AdmitsInGroups());
        return (Parallel(group * _costs.RequestPerTransactionNs) + check
            + (group * _costs.SerialNs(_layout.CopiesFrom(_origin.Node))) + Cost(NodeCost.Submission)) / 1e9;
    }

    private double Parallel(double job) => job / Pieces(job, _layout.Containers[_origin.Container], int.MaxValue);

    private double Pieces(double nanoseconds, Container container, int parallelism)
    {
        double most = Math.Min(Math.Min(parallelism, container.WholeCores), container.Threads);
        return Math.Max(1, Math.Min(most, Math.Floor(nanoseconds / Granularity.PieceNanosecondsMin(_costs))));
    }

    /// <summary>All copies of a body share the NIC of its origin, so they all finish at the same time.</summary>
    private double Dissemination()
    {
        double copies = _throughLeader ? (_layout.IsLocal(_origin.Container, _layout.Leader) ? 0 : 1)
            : _layout.Containers.Select((_, c) => _layout.IsLocal(_origin.Container, c) ? 0 : _layout.Validators[c]).Sum();
        double push = Transfer(_layout.Machine[_origin.Container], copies, WireSizes.Push + _body)
            + Message(_origin.Container, _layout.Leader, WireSizes.Push + _body) + (Digest / 1e9);
        return push + Verification() + (SharesSync ? 0 : Disk(_layout.Leader, _body));
    }

    private double Verification()
    {
        if (_experiment.Crypto.Scheme == SignatureScheme.None || _experiment.Crypto.Verify == VerifyAt.Ingress)
            return 0;
        return CheckNs(_origin.BatchTransactions, _layout.Containers[_layout.Leader], _experiment.ChecksInGroups()) / 1e9;
    }

    /// <summary>How long an idle container takes to check some signatures.</summary>
    private double CheckNs(double signatures, Container container, bool inGroups)
    {
        int threads = Math.Min(container.WholeCores, container.Threads);
        double job = signatures * (inGroups ? _experiment.CheckNsAmong(signatures, threads) : _costs.VerifySignatureNs);
        return job / Pieces(job, container, inGroups ? SignatureGroups.ThreadsFor(signatures, threads) : threads);
    }

    /// <summary>The k-th smallest of the leader's disk write and each follower's round trip with its disk write, where k is the quorum
    /// (Ongaro's thesis, 10.2.1).</summary>
    private double Ordering()
    {
        double gather = _experiment.Consensus.AppendDelay.Seconds;
        double[] held = [.. Followers().Append(OwnDisk(WrittenBytes)).Order()];
        return gather + held[_experiment.Consensus.Quorum.Size(held.Length) - 1];
    }

    private IEnumerable<double> Followers()
    {
        double copies = _layout.Containers.Select((_, c) => _layout.IsLocal(_layout.Leader, c) ? 0 : _layout.Validators[c]).Sum();
        double leaves = Transfer(_layout.Machine[_layout.Leader], copies, WireSizes.Consensus + AppendBytes);
        for (int c = 0; c < _layout.Containers.Count; c++)
        {
            if (_layout.Validators[c] == 0)
                continue;
            double round = leaves + Message(_layout.Leader, c, WireSizes.Consensus + AppendBytes) + Disk(c, WrittenBytes)
                + Message(c, _layout.Leader, WireSizes.Consensus);
            for (int k = c == _layout.Leader ? 1 : 0; k < _layout.Validators[c]; k++)
                yield return round;
        }
    }

    private double OwnDisk(double bytes) => Disk(_layout.Leader, bytes);

    private double Disk(int container, double bytes)
    {
        double thread = (Cost(NodeCost.WakeUpLatency) + Cost(NodeCost.SyncCpu) + (bytes * Cost(NodeCost.WritePerByte)) + Waking) / 1e9;
        if (_experiment.Storage.Sync == SyncMode.None)
            return thread;
        DiskModel disk = _layout.DiskUsedBy(container);
        return thread + disk.SyncLatency.Seconds + (bytes / disk.Writes.BytesPerSecond);
    }

    private double Applying()
    {
        StoreModel store = _layout.StoreOf(_layout.Leader);
        int threads = ParallelWork.Threads(
            _origin.BatchTransactions * store.Execution.ParallelNs, _origin.BatchTransactions, store.Parallelism);
        return (_origin.BatchTransactions * (store.Execution.NsOn(threads) * 1e-9))
            + (_origin.BatchTransactions * store.ReadSecondsPerTransaction) + (Cost(NodeCost.EntryConstant) / 1e9);
    }

    private double Transfer(int machine, double copies, double bytes) => copies * bytes / _layout.NicOf(machine).BytesPerSecond;

    /// <summary>One-way latency plus the CPU time at both ends, and waking the receiver.</summary>
    private double Message(int from, int to, double bytes) =>
        _layout.Latency(from, to) + (((2 * (_costs.MessageConstantNs + (_costs.MessagePerByteNs * bytes))) + Waking) / 1e9);

    private double MeanLatency()
    {
        double sum = 0;
        int count = 0;
        for (int c = 0; c < _layout.Containers.Count; c++)
        {
            int followers = _layout.Validators[c] - (c == _layout.Leader ? 1 : 0);
            sum += followers * _layout.Latency(_layout.Leader, c);
            count += followers;
        }
        return count == 0 ? 0 : sum / count;
    }
}
