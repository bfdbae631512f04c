namespace Aurigraph.Scenarios.Traces;

/// <summary>A time in which one series of a trace has one rate.</summary>
/// <param name="Start">Its beginning, in ticks of 100 ns.</param>
/// <param name="Length">Its length in ticks.</param>
/// <param name="Rate">Transactions per second.</param>
internal readonly record struct LoadInterval(long Start, long Length, double Rate);
