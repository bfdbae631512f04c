using Aurigraph.Applications;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>Follows the first <see cref="Tally"/>, which had no records. Each call also adds a stroke to the record it names.</summary>
internal sealed class KeyedTally : IApplication
{
    /// <summary>Only a ledger that begins with this version has a record with this key.</summary>
    public const string SetUpKey = "set up";

    public const int Step = 1_000;

    public string Name => "tally";

    public int Version => 2;

    public IApplication Previous => Tally.First;

    public IReadOnlyList<string> Kinds { get; } = ["count"];

    public int RecordBytesMax => 1_000;

    public void SetUp(InitialState state) => state.Put(SetUpKey, "|");

    public void Generate(TransactionDraft draft)
    {
        draft.Writes(draft.Signer);
        draft.WriteKeys($"count/{draft.NextRecord()}");
    }

    public bool Execute(Transaction transaction, AccountValues values)
    {
        values[transaction.Writes[0]] += Step;
        values.Put(transaction.WriteKeys[0], values.GetText(transaction.WriteKeys[0]) + "|");
        return true;
    }

    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => after.Total == before.Total + Step;
}
