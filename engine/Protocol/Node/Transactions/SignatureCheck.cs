using System.Runtime.InteropServices;
using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Transactions;

/// <summary>Checks the signatures of one or more submissions or bodies, on several threads.</summary>
/// <param name="verifier">Checks the signatures.</param>
/// <param name="transferBytes">The size of a plain transfer with its signature.</param>
internal sealed class SignatureCheck(ITransactionVerifier verifier, int transferBytes)
{
    private readonly List<ReadOnlyMemory<byte>> _transactions = [];
    private readonly List<bool> _areValid = [];

    /// <summary>Adds concatenated transactions, before the check runs.</summary>
    /// <param name="content">Their bytes. A transaction that is cut off is invalid, and so are all after it.</param>
    /// <param name="count">Their number.</param>
    public Verdicts Add(ReadOnlyMemory<byte> content, int count)
    {
        int first = _transactions.Count;
        _transactions.EnsureCapacity(first + count);
        for (TransactionRanges ranges = new(content.Span, transferBytes); _transactions.Count < first + count && ranges.MoveNext();)
            _transactions.Add(content[ranges.Current]);
        CollectionsMarshal.SetCount(_areValid, _transactions.Count);
        return new Verdicts(_areValid, first, complete: _transactions.Count - first, count);
    }

    /// <summary>Checks one of several equal parts. Parts may run in parallel.</summary>
    public void Run(int part, int parts)
    {
        int from = (int)((long)_transactions.Count * part / parts);
        int to = (int)((long)_transactions.Count * (part + 1) / parts);
        ReadOnlySpan<ReadOnlyMemory<byte>> transactions = CollectionsMarshal.AsSpan(_transactions)[from..to];
        Span<bool> areValid = CollectionsMarshal.AsSpan(_areValid)[from..to];
        verifier.VerifyTogether(transactions, areValid);
    }

    /// <summary>The verdicts on the transactions of one <see cref="Add"/>. They are known once all parts have run.</summary>
    internal sealed class Verdicts(List<bool> areValid, int first, int complete, int count)
    {
        /// <summary>Number of transactions.</summary>
        public int Count => count;

        /// <summary>Whether all signatures are valid.</summary>
        public bool AllValid => complete == count && areValid.IndexOf(false, first, complete) < 0;

        /// <summary>Returns whether the signature of one transaction is valid.</summary>
        public bool IsValid(int index) => index < complete && areValid[first + index];
    }
}
