using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>Counts the writes to the logs on one disk. All its validators write each append and each large body, but not at the same
/// instant. The copies that reach the disk in time for the same sync are one wave.</summary>
internal sealed class WriteWaves
{
    private const int JitterSamples = 16;

    private readonly Layout _layout;
    private readonly ExperimentDefinition _experiment;
    private readonly int _disk;
    private readonly int _validators;
    private readonly double _bodyJitter;
    private readonly double _appendJitter;

    public WriteWaves(Layout layout, int disk)
    {
        (_layout, _experiment, _disk) = (layout, layout.Experiment, disk);
        _validators = layout.Validators.Where((_, c) => layout.DiskIndexOf(c) == disk).Sum();
        if (_validators < 2)
            return;
        _bodyJitter = Jitter(sample => layout.Origins[sample * layout.Origins.Length / JitterSamples].Container);
        _appendJitter = Jitter(_ => layout.Leader);
    }

    private bool ThroughLeader => _experiment.Consensus.Dissemination == DisseminationMode.Leader;

    /// <summary>The share of bodies whose copies for this disk leave in different turns of the origin's loop. An origin begins each body
    /// at the next validator, so the end of a turn falls between any two neighbours equally often.</summary>
    private double SplitBodies
    {
        get
        {
            double turns = Math.Ceiling((double)_layout.ValidatorCount / Granularity.TurnPiecesMax);
            return turns > 1 ? Math.Min(1, (_validators - 1) * turns / _layout.ValidatorCount) : 0;
        }
    }

    /// <summary>Waves per second.</summary>
    public double PerSecond(Demand demand, DiskRound round)
    {
        if (_validators == 0 || demand.Batches <= 0)
            return 0;
        double bytes = demand.Tps * _experiment.TransactionBytes;
        if (_experiment.Batching.Policy == BatchingPolicy.Waiting)
            return Paced(demand, bytes);
        double bodies = demand.BodyWrites;
        double waking = ColdWaking(bodies + demand.Appends);
        double appended = (demand.Batches * WireSizes.Entry) + (ThroughLeader ? bytes : 0);
        // The leader writes before it sends, so on its disk every append is split. Any disk may be the leader's.
        double perAppend = Waves(WireSizes.Consensus + (appended / demand.Appends), _appendJitter + waking, split: 1, round);
        double perBody = Waves(WireSizes.Push + (bytes / demand.Batches), _bodyJitter + waking, SplitBodies, round);
        return (demand.Appends * perAppend) + (bodies * perBody);
    }

    /// <summary>Batches that wait for the finality of earlier ones grow as the disk fills. How far depends on the limit on finality, which
    /// no ceiling knows. So this is a guess: they come as seldom as credits.</summary>
    private double Paced(Demand demand, double bytes)
    {
        double credits = (1 / _layout.CreditSeconds) + (4 * bytes / LoadWindows.OfBodies(_experiment).Bytes);
        return (demand.BodyWrites > 0 ? 2 : 1) * Math.Min(demand.Batches, credits);
    }

    /// <summary>Seconds by which the first validator of a process is late: it finds the code cold, and warms it for the others. Each write
    /// wakes them twice, for its message and for its completion.</summary>
    private double ColdWaking(double writes) => _experiment.Costs.Node.Of(NodeCost.ColdWakeUp) * DemandModel.Cold(2 * writes) / 1e9;

    /// <summary>The mean number of waves of one message to all validators.</summary>
    /// <param name="bytes">The size of the message.</param>
    /// <param name="jitter">Seconds from the first to the last write of copies that were sent together.</param>
    /// <param name="split">The share of messages whose copies leave in different turns of the sender's loop.</param>
    /// <param name="round">The round of the disk.</param>
    private double Waves(double bytes, double jitter, double split, DiskRound round)
    {
        double sending = (_experiment.Costs.MessageConstantNs + (_experiment.Costs.MessagePerByteNs * bytes)) / 1e9;
        double together = jitter + ((_validators - 1) * bytes / _experiment.Network.Nic.BytesPerSecond);
        double apart = together + (Math.Max(Granularity.TurnPiecesMax, _validators - Granularity.TurnPiecesMax) * sending);
        return (split * WavesWithin(apart, round)) + ((1 - split) * WavesWithin(together, round));
    }

    /// <summary>The first write gets a sync. There is a second wave if that begins before the last write comes, and one more for each
    /// further sync that fits in between. Waves then take turns, and a writer hands over nothing while its last group waits: a message
    /// that comes during the sync of the other wave needs yet another.</summary>
    private double WavesWithin(double seconds, DiskRound round)
    {
        if (seconds <= 0)
            return 1;
        // Batches differ in size, and so do rounds. That their lengths are exponential is a guess.
        double second = 1 - Math.Exp(-seconds / round.Work);
        double further = Math.Max(0, (seconds / (round.Work + round.Sync)) - 1);
        return 1 + Math.Min(_validators - 1, second + further) + (second * round.SyncingShare);
    }

    /// <summary>Mean seconds from the first to the last copy of a message, as far as latencies differ. A latency model tells only its mean,
    /// so this draws from it, always with the same seed.</summary>
    private double Jitter(Func<int, int> senderOfSample)
    {
        int receiver = _layout.FirstOn(_disk);
        var random = new SeededGenerator(1);
        double sum = 0;
        for (int sample = 0; sample < JitterSamples; sample++)
        {
            int sender = senderOfSample(sample);
            LatencyModel latency =
                _layout.IsLocal(sender, receiver) ? _experiment.Network.Local.Latency : _layout.Link(sender, receiver).Latency;
            if (latency is ConstantLatency)
                continue;
            double[] copies = [.. Enumerable.Range(0, _validators).Select(_ => latency.Draw(random).Seconds)];
            sum += copies.Max() - copies.Min();
        }
        return sum / JitterSamples;
    }
}
