using Aurigraph.Applications;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>Keeps its total, and has a set-up that changes an account only if it is asked for more records than a sample has. A call pays
/// 1 to the next account, and writes the record that it names.</summary>
/// <param name="choose">Chooses the number of that record.</param>
internal sealed class Shelves(Func<TransactionDraft, long> choose) : IApplication
{
    public const int RecordsPerShelf = 5_000;

    public Shelves()
        : this(draft => draft.NextRecord())
    {
    }

    public string Name => "shelves";

    public int Version => 1;

    public IReadOnlyList<string> Kinds { get; } = ["borrow"];

    public bool KeepsTotal => true;

    public int RecordBytesMax => 100;

    public void SetUp(InitialState state)
    {
        for (long number = 0; number < state.RecordCount; number++)
            state.Put($"book/{number}", "in");
        for (int shelf = 1; shelf <= state.RecordCount / RecordsPerShelf; shelf++)
            state.Set(shelf, 0);
    }

    public void Generate(TransactionDraft draft)
    {
        draft.Writes(draft.Signer, (draft.Signer + 1) % draft.AccountCount);
        draft.WriteKeys($"book/{choose(draft)}");
    }

    public bool Execute(Transaction transaction, AccountValues values)
    {
        values[transaction.Writes[0]]--;
        values[transaction.Writes[1]]++;
        values.Put(transaction.WriteKeys[0], "out");
        return true;
    }

    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => after.Total == before.Total;
}
