namespace Aurigraph.Capacity.Planning;

/// <summary>What a shared ledger is for, and a search keeps unless the user releases it. Where a scenario names no organisation, its
/// regions count as such.</summary>
public enum Safeguard
{
    /// <summary>The number of validators of each organisation.</summary>
    Validators,

    /// <summary>Who checks signatures.</summary>
    Signatures,

    /// <summary>What slim nodes archive, and the number of archives of each organisation.</summary>
    Archives,
}
