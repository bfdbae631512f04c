using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Calibration.Probes;

/// <summary>Accounts and transfers between them, as a live validator has them with the defaults of scenarios.</summary>
internal static class SampleAccounts
{
    /// <summary>Number of accounts; the default of scenarios.</summary>
    public const int Count = 1_000_000;

    private const long InitialBalance = 1_000_000;
    private const int AmountMax = 100;

    /// <summary>Creates accounts with their initial balances.</summary>
    public static AccountBook Book() => new(new AccountSettings(Count, InitialBalance));

    /// <summary>Creates signed transactions of the default size, concatenated, between random accounts.</summary>
    /// <param name="transactions">How many transactions.</param>
    /// <param name="seed">Seed of the random numbers.</param>
    public static byte[] Transfers(int transactions, int seed)
    {
        // A fixed seed, so that every machine measures the same work.
        var random = new Random(seed);
        byte[] content = new byte[transactions * SampleTransaction.SignedSize];
        for (int i = 0; i < transactions; i++)
            Drawn(random, (ulong)i).Write(content.AsSpan(i * SampleTransaction.SignedSize, SampleTransaction.SignedSize));
        return content;
    }

    private static Transfer Drawn(Random random, ulong nonce) =>
        new(random.Next(Count), random.Next(Count), 1 + random.Next(AmountMax), nonce);
}
