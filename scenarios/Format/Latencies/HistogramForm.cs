namespace Aurigraph.Scenarios.Latencies;

/// <summary>What the counts beside some latencies mean.</summary>
internal enum HistogramForm
{
    /// <summary>Nothing: each row is one sample.</summary>
    None,

    /// <summary>A count is that of its own row.</summary>
    Plain,

    /// <summary>A count includes those of all shorter latencies.</summary>
    Cumulative,
}
