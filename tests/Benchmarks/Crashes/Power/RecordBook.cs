using System.Globalization;
using System.Runtime.InteropServices;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>Turns the transfers of a <see cref="PayingClient"/> into calls of <see cref="RecordStandIns"/>, and keeps a book of their
/// records. Each call creates a receipt, and replaces the record of its payer. The length of both values follows from the nonce, so it
/// shows which call wrote a value last.</summary>
/// <param name="valueBytesMax">The largest value that the network takes; more than <see cref="Lengths"/>.</param>
internal sealed class RecordBook(int valueBytesMax)
{
    private const int Lengths = 997;

    private readonly Dictionary<string, int> _lengths = new(StringComparer.Ordinal);

    /// <summary>The length in bytes that each record must have.</summary>
    public IReadOnlyDictionary<string, int> Expected => _lengths;

    /// <summary>The bytes of the call that makes a transfer.</summary>
    public byte[] CallOf(int payer, int payee, long amount, long nonce)
    {
        const long Minimum = 0, CpuNs = 0;
        long[] numbers = [amount, Minimum, CpuNs, LengthOf(nonce), nonce];
        var call = new Transaction
        {
            Signer = payer,
            Writes = new[] { payer, payee },
            WriteKeys = KeysOf(payer, nonce),
            Data = MemoryMarshal.AsBytes(numbers.AsSpan()),
        };
        byte[] bytes = new byte[CallLimits.SizeOf(call)];
        Call.Write(bytes, call, (ulong)nonce);
        return bytes;
    }

    /// <summary>Books the records of an acknowledged transfer.</summary>
    public void Book(int payer, long nonce)
    {
        foreach (string key in KeysOf(payer, nonce))
            _lengths[key] = LengthOf(nonce);
    }

    private static string[] KeysOf(int payer, long nonce) =>
        [string.Create(CultureInfo.InvariantCulture, $"payer/{payer}"), string.Create(CultureInfo.InvariantCulture, $"receipt/{nonce}")];

    private int LengthOf(long nonce) => valueBytesMax - (int)(nonce % Lengths);
}
