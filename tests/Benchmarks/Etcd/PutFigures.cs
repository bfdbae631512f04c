namespace Aurigraph.Benchmarks.Etcd;

/// <summary>What a saturated cluster has acknowledged.</summary>
/// <param name="PerSecond">Puts per second, after the warm-up.</param>
/// <param name="PerEntry">The mean number of puts in an entry of the log.</param>
internal readonly record struct PutFigures(double PerSecond, double PerEntry);
