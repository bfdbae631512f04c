using Aurigraph.Applications;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Prepares the drafts from which an application makes a load.</summary>
public static class LoadDrafts
{
    /// <summary>A draft that draws accounts and records by their popularity.</summary>
    public static TransactionDraft For(Accounts accounts, SeededGenerator draws)
    {
        long count = accounts.DrawnRecords;
        AccountDraw? records = null;
        long NextRecord() => (records ??= new AccountDraw(accounts.PopularityOfRecords(count), draws.Derive("records"))).Next();
        return new TransactionDraft(draws, new AccountDraw(accounts, draws.Derive("accounts")).Next, accounts.Count)
        {
            RecordCount = count,
            RecordDraw = count > 0 ? NextRecord : null,
        };
    }
}
