using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <content>The work for a transaction, stage by stage.</content>
internal sealed partial class DemandModel
{
    private bool ThroughLeader => _experiment.Consensus.Dissemination == DisseminationMode.Leader;

    private bool IsSigned => _experiment.Crypto.Scheme != SignatureScheme.None;

    private double Digest(double bytes) => _costs.HashConstantNs + (_costs.HashPerByteNs * bytes);

    /// <summary>Requests, work under the lock and signature checks of each group of arrivals; building and hashing of batches.</summary>
    private void Admit(Demand demand, OriginLoad[] origins)
    {
        for (int i = 0; i < origins.Length; i++)
        {
            (OriginLoad origin, Party self) = (origins[i], _layout.Origin(i));
            double group = origin.Rate / origin.Groups;
            Compute(demand, origin.Container, Work.Requests, origin.Groups, group * _costs.RequestPerTransactionNs,
                _containers[origin.Container].WholeCores);
            Compute(demand, origin.Container, Work.Serial, origin.Groups, group * _costs.SerialNs(_layout.CopiesFrom(origin.Node)), 1);
            if (IsSigned)
                Compute(demand, origin.Container, Work.Verification, origin.Groups, group * _experiment.AdmissionCheckNs(),
                    _containers[origin.Container].WholeCores);
            demand.Allocated[origin.Container] += origin.Rate * _experiment.Crypto.CheckAllocation.Bytes;
            double size = origin.BatchTransactions;
            ForBatch(demand, self, Work.Batching, origin.Batches, size, _costs.BatchPerTransactionNs * size, follows: false);
            ForBatch(demand, self, Work.Hashing, origin.Batches, size, Digest(size * _bytes), follows: false);
        }
    }

    /// <summary>Bodies to every validator and references to the leader, or both to the leader. Each receiver checks the body. Final notices
    /// and credits return.</summary>
    private void Disseminate(Demand demand, OriginLoad[] origins)
    {
        for (int i = 0; i < origins.Length; i++)
        {
            (OriginLoad origin, Party self) = (origins[i], _layout.Origin(i));
            double body = origin.BatchTransactions * _bytes;
            double credits = Math.Min(origin.Batches, (1 / _layout.CreditSeconds) + (4 * origin.Rate * _bytes / _bodyWindow));
            for (int c = 0; c < _containers.Count; c++)
            {
                double others = _layout.Validators[c] - (origin.Node.Role == NodeRole.Validator && origin.Container == c ? 1 : 0);
                if (!ThroughLeader)
                    Send(demand, self, Layout.All(c), origin.Batches * others, WireSizes.Push + body, RandomBytes(1, body));
                Send(demand, Layout.All(c), self, credits * others, WireSizes.BodyCredit);
                if (!ThroughLeader)
                    TakeBodies(demand, Layout.All(c), _layout.Validators[c], origin.Batches, origin.BatchTransactions);
            }
            double elsewhere = IsLeader(origin.Node) ? 0 : origin.Batches;
            Send(demand, self, _layout.Leading, elsewhere, WireSizes.Proposal + (ThroughLeader ? body : 0),
                RandomBytes(1, ThroughLeader ? body : 0));
            if (ThroughLeader)
                TakeBodies(demand, _layout.Leading, 1, origin.Batches, origin.BatchTransactions);
            Send(demand, _layout.Leading, self, elsewhere, WireSizes.FinalNotice);
        }
    }

    private bool IsLeader(NodeId node) => node == _containers[_layout.Leader].Nodes[0];

    /// <summary>Hashes a body, checks its signatures if configured, and writes it to disk.</summary>
    private void TakeBodies(Demand demand, Party party, int validators, double batches, double transactions)
    {
        if (validators == 0)
            return;
        double body = transactions * _bytes;
        int container = party.Container;
        ForBatch(demand, party, Work.Hashing, batches * validators, transactions, Digest(body), follows: false);
        double checks = !IsSigned ? 0 : _experiment.Crypto.Verify switch
        {
            VerifyAt.EveryValidator => validators,
            VerifyAt.EveryContainer => (double)validators / _containers[container].Nodes.Count,
            _ => 0,
        };
        demand.Allocated[container] += batches * checks * transactions * _experiment.Crypto.CheckAllocation.Bytes;
        int threads = Math.Min(_containers[container].WholeCores, _containers[container].Threads);
        double ofBatch = transactions * _experiment.CheckNsAmong(transactions, threads);
        Compute(demand, container, Work.Verification, batches * checks, ofBatch, threads);
        if (!ThroughLeader)
            Log(demand, container, batches * validators * (WireSizes.RecordHeader + WireSizes.Reference + body));
    }

    private void Log(Demand demand, int container, double bytes)
    {
        demand.Durable[_layout.DiskIndexOf(container)] += bytes;
        demand.Logged[container] += bytes;
        Charge(demand, container, Work.Writing, bytes * Cost(NodeCost.WritePerByte));
    }

    /// <summary>Appends and their responses, commit notices to idle followers, heartbeats, and writes of the log on every
    /// validator.</summary>
    private void Order(Demand demand, double batches)
    {
        double carried = ThroughLeader ? demand.Tps * _bytes : 0;
        // Proposals that arrive while an event loop sends an append to all followers share the next one.
        double sending = _costs.Node.IsStated ? (_layout.ValidatorCount - 1) * _costs.MessageConstantNs / 1e9 : 0;
        double delay = Math.Max(sending, _experiment.Consensus.AppendDelay.Seconds);
        double beats = 1 / (_experiment.Consensus.Heartbeat + (_experiment.Consensus.HeartbeatJitter / 2)).Seconds;
        double appends = demand.Appends = batches / (1 + (batches * delay));
        demand.BodyWrites = ThroughLeader || demand.Tps * _bytes <= batches * Granularity.SmallBodyBytes ? 0 : batches;
        for (int c = 0; c < _containers.Count; c++)
        {
            double followers = _layout.Validators[c] - (c == _layout.Leader ? 1 : 0);
            double answer = sending + _layout.RoundTrip(_layout.Leader, c) + _layout.DiskUsedBy(c).SyncLatency.Seconds;
            double news = appends * Math.Exp(-batches * answer);
            double entries = appends > 0 ? batches / appends : 0;
            Send(demand, _layout.Leading, _layout.Others(c), appends * followers,
                WireSizes.Consensus + (entries * WireSizes.Entry) + (appends > 0 ? carried / appends : 0),
                RandomBytes(entries, appends > 0 ? carried / appends : 0));
            Send(demand, _layout.Others(c), _layout.Leading, (appends + news + beats) * followers, WireSizes.Consensus);
            Send(demand, _layout.Leading, _layout.Others(c), (news + beats) * followers, WireSizes.Consensus);
            Log(demand, c, _layout.Validators[c] * ((batches * (WireSizes.RecordHeader + WireSizes.Entry)) + carried
                + (appends * (WireSizes.RecordHeader + WireSizes.ProtocolState))));
            Charge(demand, c, Work.Writing, _layout.Validators[c] * SyncsNs(c, appends + demand.BodyWrites));
        }
    }

    /// <summary>Validators and business nodes apply committed transactions and write the changed state. Slim nodes only store the
    /// transactions.</summary>
    private void Apply(Demand demand, OriginLoad[] origins, double batches)
    {
        double transactions = batches > 0 ? origins.Sum(o => o.Rate) / batches : 0;
        demand.Batches = batches;
        for (int c = 0; c < _containers.Count; c++)
        {
            Container container = _containers[c];
            bool isValidator = container.Role == NodeRole.Validator;
            if (!isValidator && container.Follow == StreamContent.None)
                continue;
            double nodes = container.Nodes.Count;
            double timely = Math.Min(
                demand.Tps * StoreModel.CheckpointInterval.Seconds * _experiment.Live.Slowdown,
                container.Role == NodeRole.Slim ? double.PositiveInfinity : _layout.StoreOf(c).CheckpointTransactionsMax);
            if (_layout.StoreOf(c).Whole is { } whole)
                WriteWhole(demand, c, whole);
            if (_layout.StoreOf(c) is { Whole: null } or { Records: not null } && _experiment.Storage.Engine != StateEngine.Memory)
                Charge(demand, c, Work.Checkpoints,
                    nodes * Math.Min(batches, demand.Tps / timely) * _layout.StoreOf(c).CheckpointNs(_costs.Node, timely), !isValidator);
            if (container.Role == NodeRole.Slim)
            {
                double archived = container.Follow == StreamContent.Full ? nodes * demand.Tps * _bytes : 0;
                demand.Background[_layout.DiskIndexOf(c)] += archived;
                Charge(demand, c, Work.Writing, archived * Cost(NodeCost.WritePerByte), follows: true);
                continue;
            }
            StoreModel model = _layout.StoreOf(c);
            double storeNs = StoreDemand.Of(model, timely).CpuNanoseconds;
            if (_costs.Node.IsStated)
            {
                ForBatch(demand, Layout.All(c), Work.Applying, batches * nodes, transactions, transactions * model.ApplyNs, !isValidator);
                OnLoop(demand, Layout.All(c), Work.Applying, batches * nodes * Cost(NodeCost.EntryConstant), !isValidator);
                OnLoop(demand, Layout.All(c), Work.Applying,
                    nodes * demand.Tps * model.LookupsAt(timely) * Cost(NodeCost.LookUpPerAccount), !isValidator);
                double copied = model.Pages > 0 ? StoreDemand.Of(model.OfAccounts(), timely).LoggedBytes : 0;
                OnLoop(demand, Layout.All(c), Work.Checkpoints, nodes * demand.Tps * copied * Cost(NodeCost.CheckpointCopyPerByte),
                    !isValidator);
                demand.Allocated[c] += nodes * demand.Tps * Cost(NodeCost.AllocationPerTransaction);
            }
            Compute(demand, c, Work.Applying, batches * nodes,
                transactions * (storeNs + (_costs.Node.IsStated ? 0 : model.ApplyNs)), _experiment.ApplyParallelism,
                follows: !isValidator);
            UseStore(demand, c, transactions);
        }
    }

    /// <summary>What the stores of a container read and write. A saturated disk delays checkpoints, so they grow until the write buffers
    /// stop them. A checkpoint takes whole batches, so on average it exceeds that limit by half of one.</summary>
    private void UseStore(Demand demand, int container, double batchTransactions)
    {
        int disk = _layout.DiskIndexOf(container);
        StoreModel model = _layout.StoreOf(container);
        double checkpoint = Math.Max(batchTransactions, model.CheckpointTransactionsMax + (batchTransactions / 2));
        var store = StoreDemand.Of(model, checkpoint);
        double applied = _containers[container].Nodes.Count * demand.Tps;
        demand.Background[disk] += applied * store.WrittenBytes;
        demand.Durable[disk] += applied * (store.LoggedBytes + (model.RecentBytes / checkpoint));
        demand.Checkpoints[disk] += model.HasStore ? applied / checkpoint : 0;
        demand.Reads[disk] += applied * store.MergedBytes;
        double blocks = applied * store.Blocks;
        demand.Blocks[disk] += blocks;
        demand.BlockSeconds[disk] += blocks * _layout.DiskOf(disk).SecondsPerRead(store.BlockBytes);
        // A node asks for the blocks of a group at once, and gets at most a chunk of them in one turn. A busy disk makes groups full.
        double spanned = demand.Tps * CommittedStream.GroupSpan.Seconds * _experiment.Live.Slowdown;
        double group = Math.Max(batchTransactions, Math.Min(spanned, CommittedStream.GroupTransactionsMax));
        double requests = Math.Min(blocks, applied / Math.Max(1, group));
        double chunks = blocks * store.BlockBytes / Granularity.DiskChunkBytes;
        demand.ReadTurns[disk] += Math.Max(requests, chunks + (requests / 2)); // The last chunk of a request is half full.
    }

    /// <summary>A whole checkpoint begins after its interval or its entries, but not before the last one is written. The nodes on a
    /// disk write at the same time.</summary>
    private void WriteWhole(Demand demand, int container, WholeCheckpoint whole)
    {
        if (demand.Batches <= 0)
            return;
        int index = _layout.DiskIndexOf(container);
        DiskModel disk = _layout.DiskOf(index);
        int writers = _containers.Where((c, i) => _layout.DiskIndexOf(i) == index && c.Role != NodeRole.Slim).Sum(c => c.Nodes.Count);
        double cpu = whole.CpuNs(_costs.Node);
        double writing = (cpu / 1e9) + (whole.Syncs * disk.SyncLatency.Seconds) + (writers * (whole.Bytes / disk.Writes.BytesPerSecond));
        double due = Math.Clamp(whole.Interval.Seconds * demand.Batches, 1, whole.Entries) / demand.Batches;
        StoreModel store = _layout.StoreOf(container);
        due = Math.Min(due, store.CheckpointTransactionsMax / demand.Tps); // Changed records make it early.
        if (!store.WritesWhole(due * demand.Tps))
            return;
        double rate = _containers[container].Nodes.Count / Math.Max(due, writing);
        Charge(demand, container, Work.Checkpoints, rate * cpu, _containers[container].Role != NodeRole.Validator);
        demand.Durable[index] += rate * whole.Bytes;
    }

    /// <summary>For each container, the mean share of the stream's bytes that one of its nodes has sent itself in large bodies.</summary>
    private double[] RecognisedShares(OriginLoad[] origins, double tps)
    {
        double[] shares = new double[_containers.Count];
        foreach (OriginLoad origin in origins)
        {
            if (!NodeCosts.IsShortJob(applies: false, transactions: 0, (long)(origin.BatchTransactions * _bytes)))
                shares[origin.Container] += origin.Rate / tps / _containers[origin.Container].Nodes.Count;
        }
        return shares;
    }

    /// <summary>Sends the committed stream to business and slim nodes in bundles, and returns their credits. Receivers hash the bodies
    /// again, except for large ones of their own.</summary>
    private void Feed(Demand demand, OriginLoad[] origins, double batches)
    {
        if (batches <= 0)
            return;
        double body = demand.Tps / batches * _bytes;
        double[] recognised = RecognisedShares(origins, demand.Tps);
        double slowdown = _experiment.Live.Slowdown;
        foreach (((int from, int to), int subscribers) in _layout.FeedsAt(demand.Tps))
        {
            bool full = _containers[to].Role != NodeRole.Slim || _containers[to].Follow == StreamContent.Full;
            double entry = WireSizes.Entry + (full ? body : 0);
            NodeRole role = _containers[to].Role;
            double gather = (role == NodeRole.Slim ? _experiment.Observers.MaxDelay : CommittedStream.CollectTime * slowdown).Seconds;
            double part = CommittedStream.Part(role, _observerWindow).Bytes;
            double bundles = entry >= part ? batches : Math.Min(batches, (1 / (gather + (1 / batches))) + (batches * entry / part));
            (Party feeder, Party fed) = (_layout.Others(from), Layout.All(to));
            Send(demand, feeder, fed, bundles * subscribers, WireSizes.Stream + (batches / bundles * entry),
                batches / bundles * RandomBytes(1, entry - WireSizes.Entry), follows: true);
            double credits = (1 / (CommittedStream.CheckInterval * slowdown).Seconds)
                + (CommittedStream.CreditsPerWindow * batches * entry / LoadWindows.OfStream(_experiment, _containers[to]).Bytes);
            Send(demand, fed, feeder, Math.Min(batches, credits) * subscribers, WireSizes.StreamCredit, follows: true);
            double hashed = body * (1 - recognised[to]);
            if (full)
                ForBatch(demand, fed, Work.Hashing, batches * subscribers, demand.Tps / batches, Digest(hashed), follows: true);
            if (role != NodeRole.Slim)
                continue;
            Charge(demand, to, Work.Writing, subscribers * SyncsNs(to, bundles), follows: true);
            demand.ArchiveWrites[_layout.DiskIndexOf(to)] += subscribers * bundles;
        }
    }
}
