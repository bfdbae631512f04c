using System.Runtime.InteropServices;
using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Live.Load.Queries;

/// <summary>The <see cref="ClientFrames"/> for queries of balances. Each consists of numbers of 8 bytes.</summary>
internal static class QueryFrames
{
    /// <summary>Driver to node: the number of the request, and from 1 to <see cref="QueryTraffic.AccountsMax"/> accounts.</summary>
    public const byte Query = 16;

    /// <summary>Node to driver: the number of the request, the last applied entry, and the balances. A refusal has only the
    /// number.</summary>
    public const byte Balances = 17;

    /// <summary>Writes a request.</summary>
    public static byte[] WriteQuery(long number, long[] accounts) => MemoryMarshal.AsBytes<long>([number, .. accounts]).ToArray();

    /// <summary>Reads a request to a node that has some number of accounts.</summary>
    /// <exception cref="FormatException">It has a wrong length, or names an account that does not exist.</exception>
    public static (long Number, long[] Accounts) ReadQuery(ReadOnlySpan<byte> payload, long existing)
    {
        ReadOnlySpan<long> numbers = MemoryMarshal.Cast<byte, long>(payload);
        if (payload.Length % sizeof(long) != 0 || numbers.Length - 1 is < 1 or > QueryTraffic.AccountsMax)
            throw new FormatException($"A query has {payload.Length} bytes; 1 to {QueryTraffic.AccountsMax} accounts were expected.");
        return numbers[1..].ContainsAnyExceptInRange(0, existing - 1)
            ? throw new FormatException($"A query names an account that does not exist; 0 to {existing - 1} was expected.")
            : (numbers[0], numbers[1..].ToArray());
    }

    /// <summary>Writes an answer, or a refusal if there are no readings.</summary>
    public static byte[] WriteBalances(long number, AccountReading[]? readings)
    {
        byte[] payload = new byte[sizeof(long) * (readings is null ? 1 : 2 + readings.Length)];
        Span<long> numbers = MemoryMarshal.Cast<byte, long>(payload.AsSpan());
        numbers[0] = number;
        if (readings is null)
            return payload;
        numbers[1] = readings[0].Applied.Value;
        for (int i = 0; i < readings.Length; i++)
            numbers[2 + i] = readings[i].Balance;
        return payload;
    }

    /// <summary>Reads the start of an answer. The entry is null for a refusal.</summary>
    /// <exception cref="FormatException">It is empty.</exception>
    public static (long Number, LogIndex? Applied) ReadBalances(ReadOnlySpan<byte> payload) =>
        MemoryMarshal.Cast<byte, long>(payload) switch
        {
            [var number] => (number, null),
            [var number, var applied, ..] => (number, new LogIndex(applied)),
            _ => throw new FormatException("The answer to a query lacks its number."),
        };
}
