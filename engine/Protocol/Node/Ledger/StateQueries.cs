using Aurigraph.Node.Records;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>The requests of clients for accounts and records. They wait while a batch is being executed, so that no answer shows a part of
/// an entry.</summary>
internal sealed class StateQueries
{
    private readonly Queue<ReadAccount> _accounts = new();
    private readonly Queue<ReadRecord> _records = new();

    /// <summary>Takes a request.</summary>
    public void Add(ReadAccount request) => _accounts.Enqueue(request);

    /// <summary>Takes a request.</summary>
    public void Add(ReadRecord request) => _records.Enqueue(request);

    /// <summary>Answers all requests, or passes them on to the store. Those for something that is null are answered with null.</summary>
    public void Answer(ILedgerBalances? balances, LedgerRecords? records, LogIndex applied)
    {
        while (_accounts.TryDequeue(out ReadAccount? request))
        {
            if (balances is null)
                request.Answer(null);
            else
                balances.Read(request, applied);
        }
        while (_records.TryDequeue(out ReadRecord? request))
        {
            if (records is null)
                request.Answer(null);
            else
                records.Read(request, applied);
        }
    }

    /// <summary>Answers all requests with null, because a snapshot is replacing the state.</summary>
    public void Refuse() => Answer(balances: null, records: null, LogIndex.Zero);
}
