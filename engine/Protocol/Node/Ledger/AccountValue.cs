namespace Aurigraph.Node.Ledger;

/// <summary>All that the ledger knows about one account.</summary>
/// <param name="Balance">Its balance.</param>
/// <param name="Nonces">The nonces that it has used; none unless they are ordered.</param>
public readonly record struct AccountValue(long Balance, NonceWindow Nonces = default)
{
    /// <summary>The highest nonce that it has used; null if it has used none.</summary>
    public ulong? LastNonce => Nonces.Marks == 0 ? null : Nonces.Highest;

    /// <summary>Reads the <see cref="AccountSettings.Width"/> numbers of an account.</summary>
    public static AccountValue Of(ReadOnlySpan<long> numbers) =>
        new(numbers[0], numbers.Length == 1 ? default : new NonceWindow((ulong)numbers[1], (ulong)numbers[2]));

    /// <summary>Writes the <see cref="AccountSettings.Width"/> numbers of this account.</summary>
    public void WriteTo(Span<long> numbers)
    {
        numbers[0] = Balance;
        if (numbers.Length > 1)
            (numbers[1], numbers[2]) = ((long)Nonces.Highest, (long)Nonces.Marks);
    }
}
