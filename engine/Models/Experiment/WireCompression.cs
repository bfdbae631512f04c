namespace Aurigraph.Experiment;

/// <summary>What compression does to the transactions of a scenario. Signatures look random, so they keep their size, and
/// <c>network.compression.ratio</c> applies only to the other bytes.</summary>
public static class WireCompression
{
    /// <summary>The share of the bytes of transactions that are signatures, from 0 to below 1. No codec reaches a lower ratio.</summary>
    public static double SignatureShare(ExperimentDefinition experiment) =>
        (double)experiment.Crypto.SignatureSize.Bytes / experiment.TransactionBytes;

    /// <summary>The size of compressed transactions relative to their own size, in (0, 1]; 1 without compression.</summary>
    public static double OfTransactions(ExperimentDefinition experiment) =>
        experiment.Network.Compression?.RatioWith(SignatureShare(experiment)) ?? 1;
}
