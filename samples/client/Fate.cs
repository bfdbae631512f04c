namespace Aurigraph.SampleClient;

/// <summary>What has become of a payment.</summary>
internal enum Fate
{
    /// <summary>The money has moved, once.</summary>
    Paid,

    /// <summary>The payer had too little. The nonce is used up.</summary>
    Uncovered,

    /// <summary>Another transfer of the payer has used the nonce, so this one is never paid.</summary>
    NonceTaken,

    /// <summary>The node refuses it as it is.</summary>
    Invalid,

    /// <summary>No node has said. It may have been paid, so it must not be paid again with a new nonce.</summary>
    Unknown,
}
