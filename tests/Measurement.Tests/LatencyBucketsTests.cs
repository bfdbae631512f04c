using Aurigraph.Units;
using CsCheck;
using HdrHistogram;

namespace Aurigraph.Measurement.Tests;

public sealed class LatencyBucketsTests
{
    private static readonly Gen<long> Latency =
        Gen.Select(Gen.Long[0, LatencyHistogram.Range.Nanoseconds], Gen.Int[0, 40], (v, s) => v >> s);

    [Fact]
    [Trait("Category", "property")]
    public void Percentiles_equal_those_of_HdrHistogram() => Gen.Select(Latency, Gen.Long[1, 50]).Array[1, 200].Sample(samples =>
    {
        var ours = new LatencyHistogram();
        var reference = new LongHistogram(LatencyHistogram.Range.Nanoseconds, 3);
        foreach ((long latency, long count) in samples)
        {
            ours.Record(new Duration(latency), count);
            reference.RecordValueWithCount(latency, count);
        }
        foreach (double percentile in new[] { 0, 7, 33.3, 50, 90, 95, 99, 99.9 })
            Assert.Equal(Duration.Min(new(reference.GetValueAtPercentile(percentile)), ours.Max!.Value), ours.Percentile(percentile));
    });

    [Fact]
    [Trait("Category", "property")]
    public void Many_single_values_keep_their_percentiles_when_histograms_are_merged() => Latency.Array[1, 10_000].Sample(latencies =>
    {
        (LatencyHistogram ours, LatencyHistogram merged) = (new(), new());
        var reference = new LongHistogram(LatencyHistogram.Range.Nanoseconds, 3);
        foreach (long latency in latencies)
        {
            ours.Record(new Duration(latency));
            reference.RecordValue(latency);
        }
        merged.Add(ours);
        Assert.Equal(Duration.Min(new(reference.GetValueAtPercentile(95)), ours.Max!.Value), ours.Percentile(95));
        Assert.Equal(ours.ToDistribution(), merged.ToDistribution());
    });

    [Fact]
    [Trait("Category", "property")]
    public void A_group_counts_like_its_transactions() => Gen.Select(Latency, Gen.Long[0, 9_000].Array[1, 50]).Sample((wait, starts) =>
    {
        Array.Sort(starts);
        var end = new VirtualTime(starts[^1] + wait);
        (LatencyHistogram together, LatencyHistogram singly) = (new(), new());
        together.Record(starts, end);
        foreach (long start in starts)
            singly.Record(end - new VirtualTime(start));
        Assert.Equal(singly.ToDistribution(), together.ToDistribution());
    });
}
