namespace Aurigraph.Live.Endpoints.Metrics;

/// <summary>Rates over the last seconds.</summary>
/// <param name="AppliedPerSecond">Transactions applied per second.</param>
/// <param name="AppliedPerSecondMax">Highest rate between two samples since the start; null before the second sample.</param>
/// <param name="CpuPercent">CPU time per time passed; 100 is one core.</param>
internal sealed record RecentRate(double AppliedPerSecond, double? AppliedPerSecondMax, double CpuPercent);
