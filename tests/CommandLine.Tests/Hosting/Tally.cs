using Aurigraph.Applications;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>Counts calls in steps, so that a balance shows which version has executed them. Its other kinds trust their clients.</summary>
internal sealed class Tally(int version, int step) : IApplication
{
    public const int Count = 0, Parse = 1, Loop = 2, Hoard = 3, Recurse = 4;

    /// <summary>The kinds that no node survives do their harm only with this data, which random bytes do not hit.</summary>
    public static byte[] Poison => [.. "poisoned call"u8];

    public static Tally First => new(1, 1);

    public static Tally Second => new(2, 1_000);

    public string Name => "tally";

    public int Version => version;

    public int Step => step;

    public IApplication? Previous => version > 1 ? First : null;

    public IReadOnlyList<string> Kinds { get; } = ["count", "parse", "loop", "hoard", "recurse"];

    public void Generate(TransactionDraft draft) => draft.Writes(draft.Signer);

    public bool Execute(Transaction transaction, AccountValues values)
    {
        long size = transaction.Data.SequenceEqual(Poison) ? long.MaxValue : 1;
        values[transaction.Writes[0]] += transaction.Kind switch
        {
            Count => step,
            Parse => LengthOfName(transaction.Data),
            Loop => SumUpTo(size),
            Hoard => new long[Math.Min(size, int.MaxValue)].Length,
            _ => DepthOf(size),
        };
        return true;
    }

    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) =>
        transaction.Kind != Count || after.Total == before.Total + step;

    private static int LengthOfName(ReadOnlySpan<byte> data)
    {
        using var reader = new BinaryReader(new MemoryStream(data.ToArray()));
        return reader.ReadString().Length;
    }

    private static long SumUpTo(long last)
    {
        long sum = 0;
        for (long i = 0; i < last; i++)
            sum += i;
        return sum;
    }

    private static long DepthOf(long levels) => levels == 0 ? 0 : DepthOf(levels - 1) + 1;
}
