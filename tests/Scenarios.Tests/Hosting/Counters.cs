using Aurigraph.Applications;

namespace Aurigraph.Scenarios.Tests.Hosting;

/// <summary>An application that counts in its accounts. A test gives it a declaration and a generator.</summary>
internal class Counters : IApplication
{
    public string Name { get; init; } = "counters";

    public int Version { get; init; } = 1;

    public IApplication? Previous { get; init; }

    public IReadOnlyList<string> Kinds { get; init; } = ["count"];

    public Action<TransactionDraft> Generator { get; init; } = draft => draft.Writes(draft.Signer);

    public void Generate(TransactionDraft draft) => Generator(draft);

    public virtual bool Execute(Transaction transaction, AccountValues values)
    {
        foreach (int account in transaction.Writes)
            values[account]++;
        return true;
    }

    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) =>
        after.Total == before.Total + transaction.Writes.Length;
}
