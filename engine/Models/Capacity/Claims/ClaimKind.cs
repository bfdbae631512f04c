namespace Aurigraph.Capacity.Claims;

/// <summary>How a claim can be checked.</summary>
public enum ClaimKind
{
    /// <summary>A rate of transactions, compared with the projected knee.</summary>
    Throughput,

    /// <summary>A percentile of finality, compared with the run at 70 % of the knee.</summary>
    Finality,

    /// <summary>Memory of a node or container, compared with its share of the memory limit and with its use in the run.</summary>
    Memory,

    /// <summary>A sum over the deployment: nodes, cores or memory.</summary>
    Count,

    /// <summary>A rate limited by a cap on transactions in flight and their latency (J. D. C. Little, Operations Research 9,
    /// 1961).</summary>
    Little,

    /// <summary>A batch size, compared with the transactions that arrive before the delay limit closes the batch.</summary>
    Batch,

    /// <summary>The change of a figure from one scenario to another.</summary>
    Ratio,

    /// <summary>A threshold for a figure of the run at 70 % of the knee, or of the settings.</summary>
    Kpi,

    /// <summary>Recorded only. The claim states why it cannot be checked.</summary>
    Record,
}
