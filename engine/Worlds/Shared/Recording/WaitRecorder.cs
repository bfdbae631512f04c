using System.Numerics;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Records where transactions or queries waited, in bands by their total time. A band has the exact sum of each phase, and a few
/// examples that are spread evenly over its members. So the slowest are known as well as the usual ones, in bounded memory.</summary>
/// <param name="first">The first of the consecutive phases.</param>
internal sealed class WaitRecorder(WaitPhase first)
{
    /// <summary>Each doubling of the time has eight bands.</summary>
    private const int BandBits = 3;

    private const int ExamplesMax = 16;

    private readonly Band?[] _bands = new Band?[64 << BandBits];

    /// <summary>Some transactions or queries have finished.</summary>
    /// <param name="node">The node that has taken them from their clients.</param>
    /// <param name="start">When they were due.</param>
    /// <param name="phases">The length of each phase; not negative, and as many in each call.</param>
    /// <param name="count">Their number; at least 1.</param>
    /// <param name="isRetry">Whether earlier attempts had failed.</param>
    public void Add(NodeId node, VirtualTime start, ReadOnlySpan<Duration> phases, int count, bool isRetry)
    {
        long total = 0;
        foreach (Duration phase in phases)
            total += phase.Nanoseconds;
        int shift = Math.Max(0, BitOperations.Log2((ulong)total) - BandBits);
        Band band = _bands[(shift << BandBits) + (total >> shift)] ??= new Band(phases.Length);
        if (band.Add(phases, count))
            band.Keep(Example(node, start, phases, isRetry));
    }

    /// <summary>All waits so far.</summary>
    /// <param name="explain">Divides the time of an example into parts. Each phase of a band is divided as its examples are.</param>
    public WaitProfile Profile(Func<WaitSample, IEnumerable<WaitPart>> explain) =>
        new([.. _bands.OfType<Band>().Select(band => band.Explained(explain))]);

    private WaitSample[] Example(NodeId node, VirtualTime start, ReadOnlySpan<Duration> phases, bool isRetry)
    {
        var example = new WaitSample[phases.Length];
        for (int i = 0; i < phases.Length; start += phases[i++])
            example[i] = new WaitSample(node, first + i, start.Milliseconds, (start + phases[i]).Milliseconds, isRetry);
        return example;
    }

    private sealed class Band(int phaseCount)
    {
        private readonly double[] _nanoseconds = new double[phaseCount];
        private List<WaitSample[]> _examples = [];
        private long _count;
        private long _nextExampleAt;
        private long _stride = 1;

        /// <summary>Returns whether it is time for another example.</summary>
        public bool Add(ReadOnlySpan<Duration> phases, int count)
        {
            for (int i = 0; i < phases.Length; i++)
                _nanoseconds[i] += (double)phases[i].Nanoseconds * count;
            _count += count;
            return _count >= _nextExampleAt;
        }

        public void Keep(WaitSample[] example)
        {
            if (_examples.Count == ExamplesMax)
                (_examples, _stride) = ([.. _examples.Where((_, i) => i % 2 == 0)], 2 * _count / ExamplesMax);
            _examples.Add(example);
            _nextExampleAt = _count + _stride;
        }

        public WaitBand Explained(Func<WaitSample, IEnumerable<WaitPart>> explain)
        {
            List<WaitPart> parts = [];
            foreach (int phase in Enumerable.Range(0, _nanoseconds.Length).Where(phase => _nanoseconds[phase] > 0))
            {
                double meanMs = _nanoseconds[phase] / _count / 1e6, sampledMs = _examples.Sum(example => example[phase].Ms);
                IReadOnlyList<WaitPart> sampled = WaitPart.Joined(_examples.SelectMany(example => explain(example[phase])), byPhase: true);
                parts.AddRange(sampledMs > 0 ? sampled.Select(part => part with { Ms = part.Ms / sampledMs * meanMs })
                    : [new WaitPart(_examples[0][phase].Phase, new WaitReason(WaitCause.Unmeasured), meanMs)]);
            }
            return new WaitBand(_count, parts);
        }
    }
}
