using Aurigraph.Applications;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>Has a few records of the largest size and many small ones. A call changes the first byte of the record that it names.</summary>
internal sealed class Shelf : IApplication
{
    public const int LargeCount = 24, SmallCount = 100;
    public const int LargeBytes = 1 << 20, SmallBytes = 500;

    public string Name => "shelf";

    public int Version => 1;

    public IReadOnlyList<string> Kinds { get; } = ["touch"];

    public int RecordBytesMax => LargeBytes;

    public int KeysMax => 1;

    public static string Large(int number) => $"large/{number}";

    public static string Small(int number) => $"small/{number}";

    /// <summary>Every second large record is valid UTF-8, which makes its JSON five times as long.</summary>
    public void SetUp(InitialState state)
    {
        for (int number = 0; number < LargeCount; number++)
            state.Put(Large(number), [.. new byte[LargeBytes - 1], (byte)(number % 2 * 255)]);
        for (int number = 0; number < SmallCount; number++)
            state.Put(Small(number), new byte[SmallBytes]);
    }

    public void Generate(TransactionDraft draft) => draft.WriteKeys(Small(draft.NextNumber(SmallCount)));

    public bool Execute(Transaction transaction, AccountValues values)
    {
        byte[] value = values.Get(transaction.WriteKeys[0]).ToArray();
        value[0] = (byte)((value[0] + 1) % 128);
        values.Put(transaction.WriteKeys[0], value);
        return true;
    }

    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) =>
        after.Get(transaction.WriteKeys[0]).Length == before.Get(transaction.WriteKeys[0]).Length;
}
