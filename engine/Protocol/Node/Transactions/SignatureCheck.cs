using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Transactions;

/// <summary>Checks the signatures of concatenated transactions on several threads.</summary>
internal sealed class SignatureCheck(ReadOnlyMemory<byte> content, int count, int transferBytes, ITransactionVerifier verifier)
{
    private readonly Range[] _ranges = new TransactionRanges(content.Span, transferBytes).ToArray();
    private readonly bool[] _invalid = new bool[count];

    /// <summary>Number of transactions.</summary>
    public int Count => _invalid.Length;

    /// <summary>Whether all signatures are valid.</summary>
    public bool AllValid => Array.IndexOf(_invalid, true) < 0;

    /// <summary>Returns whether the signature of one transaction is valid.</summary>
    public bool IsValid(int index) => !_invalid[index];

    /// <summary>Checks one of several equal parts. Parts may run in parallel.</summary>
    public void Run(int part, int parts)
    {
        int from = (int)((long)Count * part / parts);
        int to = (int)((long)Count * (part + 1) / parts);
        for (int i = from; i < to; i++)
            _invalid[i] = i >= _ranges.Length || !verifier.Verify(content.Span[_ranges[i]]);
    }
}
