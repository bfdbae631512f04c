using System.Runtime.InteropServices;
using Aurigraph.Applications;
using Aurigraph.Applications.Records;

namespace Aurigraph.Node.Calls;

/// <summary>Says which transactions of a batch may run now. Two conflict if one changes an account or a record that the other names;
/// the later one then waits for the earlier one. So every order that the graph allows gives the result of the log's order. Pure.</summary>
internal sealed class ConflictGraph
{
    private const int None = -1;
    private const int Finished = -1;

    // For each account: the last transaction that changes it, and the list of those that have read it since.
    private readonly Dictionary<int, (int Writer, int Readers)> _uses = [];

    // For each transaction: for how many it still waits, or Finished, and the list of those that wait for it.
    private readonly List<(int Awaited, int Waiters)> _transactions = [];

    // All lists of transactions, linked by their positions here. So a batch allocates nothing once the graph has grown.
    private readonly List<(int Transaction, int Next)> _links = [];

    // The earliest runs first, which keeps the chain of a hot account moving.
    private readonly PriorityQueue<int, int> _ready = new();

    /// <summary>The number of transactions that wait for none, and have not been taken.</summary>
    public int Ready => _ready.Count;

    /// <summary>Whether a transaction waits for the one that <see cref="Take"/> returns next. One must be ready.</summary>
    public bool IsNextAwaited => _transactions[_ready.Peek()].Waiters != None;

    /// <summary>The number of transactions that have not finished.</summary>
    public int Unfinished { get; private set; }

    /// <summary>Adds the next transaction of a batch. They are numbered from 0. Earlier ones may be running or finished.</summary>
    public void Add(in Transaction transaction)
    {
        int number = _transactions.Count;
        Unfinished++;
        _transactions.Add((0, None));
        foreach (int account in RecordKeys.WithAccounts(transaction.Writes, transaction.WriteKeys))
        {
            ref (int Writer, int Readers) use = ref UseOf(account);
            Order(use.Writer, number);
            for (int link = use.Readers; link != None; link = _links[link].Next)
                Order(_links[link].Transaction, number);
            use = (number, None);
        }
        foreach (int account in RecordKeys.WithAccounts(transaction.Reads, transaction.ReadKeys))
        {
            ref (int Writer, int Readers) read = ref UseOf(account);
            Order(read.Writer, number);
            read.Readers = Prepend(number, read.Readers);
        }
        if (_transactions[number].Awaited == 0)
            _ready.Enqueue(number, number);
    }

    /// <summary>Returns the number of the earliest transaction that is ready. There must be one.</summary>
    public int Take() => _ready.Dequeue();

    /// <summary>A transaction has finished. After the last one, the graph is empty.</summary>
    public void Finish(int number)
    {
        for (int link = _transactions[number].Waiters; link != None; link = _links[link].Next)
        {
            int waiter = _links[link].Transaction;
            if (--CollectionsMarshal.AsSpan(_transactions)[waiter].Awaited == 0)
                _ready.Enqueue(waiter, waiter);
        }
        _transactions[number] = (Finished, None);
        if (--Unfinished > 0)
            return;
        _uses.Clear();
        _transactions.Clear();
        _links.Clear();
    }

    private ref (int Writer, int Readers) UseOf(int account)
    {
        ref (int Writer, int Readers) use = ref CollectionsMarshal.GetValueRefOrAddDefault(_uses, account, out bool isKnown);
        if (!isKnown)
            use = (None, None);
        return ref use;
    }

    private void Order(int earlier, int later)
    {
        if (earlier == None || earlier == later || _transactions[earlier].Awaited == Finished)
            return;
        Span<(int Awaited, int Waiters)> all = CollectionsMarshal.AsSpan(_transactions);
        all[earlier].Waiters = Prepend(later, all[earlier].Waiters);
        all[later].Awaited++;
    }

    private int Prepend(int transaction, int list)
    {
        _links.Add((transaction, list));
        return _links.Count - 1;
    }
}
