namespace Aurigraph.Node.Ledger;

/// <summary>The nonces that one payer has used. A nonce is accepted at most once, ever: one that has left the window is refused, used or
/// not. The default value has accepted none.</summary>
/// <param name="Highest">The highest accepted nonce.</param>
/// <param name="Marks">Bit k is set if the nonce k below the highest was accepted.</param>
public readonly record struct NonceWindow(ulong Highest, ulong Marks)
{
    /// <summary>How many nonces the window covers, including the highest.</summary>
    public const int Width = 64;

    /// <summary>Says whether a transfer with this nonce may be executed.</summary>
    public NonceStatus StatusOf(ulong nonce) => nonce > Highest ? NonceStatus.New
        : Highest - nonce >= Width ? NonceStatus.TooOld
        : ((Marks >> (int)(Highest - nonce)) & 1) == 0 ? NonceStatus.New : NonceStatus.Used;

    /// <summary>Returns the window after it has accepted a nonce, which must be <see cref="NonceStatus.New"/>.</summary>
    public NonceWindow With(ulong nonce) => nonce <= Highest
        ? this with { Marks = Marks | (1UL << (int)(Highest - nonce)) }
        : new NonceWindow(nonce, nonce - Highest >= Width ? 1 : (Marks << (int)(nonce - Highest)) | 1);
}

/// <summary>What the window of its payer says about the nonce of a transfer.</summary>
public enum NonceStatus : byte
{
    /// <summary>Not used before: the transfer is executed.</summary>
    New,

    /// <summary>An earlier transfer of the payer had it: this one is skipped.</summary>
    Used,

    /// <summary>It is below the window, so it may have been used: the transfer is skipped.</summary>
    TooOld,
}
