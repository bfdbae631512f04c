using System.Numerics;

namespace Aurigraph.Live.Transactions;

/// <summary>The payers and nonces of one stream of load, where nonces are ordered. Each payer belongs to one lane, and a lane goes to one
/// node, which keeps the order. So no transfer is overtaken by a later one of its payer.
/// <para>A nonce is a count and, in its low bits, the lane. Counts begin at the microseconds since 2020, so a later run goes on above an
/// earlier one that sent less than a million transfers a second to each node.</para></summary>
/// <param name="Index">The lane, from 0.</param>
/// <param name="Count">Number of lanes: at most 16,384, and at most the number of accounts.</param>
/// <param name="Start">When the load begins.</param>
public readonly record struct PayerLane(int Index, int Count, DateTimeOffset Start)
{
    private const int LaneBits = 14;

    private static readonly DateTimeOffset Epoch = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The serial number before that of the first transfer. Serial numbers are consecutive within a lane.</summary>
    public ulong SerialBase => ((ulong)Index << (64 - LaneBits)) + (ulong)Math.Max(0, (Start - Epoch).Ticks / TimeSpan.TicksPerMicrosecond);

    /// <summary>The nonce of the transfer with a serial number.</summary>
    public static ulong NonceOf(ulong serial) => BitOperations.RotateLeft(serial, LaneBits);

    /// <summary>The serial number of the transfer with a nonce.</summary>
    public static ulong SerialOf(ulong nonce) => BitOperations.RotateRight(nonce, LaneBits);

    /// <summary>The payer of this lane that is next to a drawn account.</summary>
    /// <param name="drawn">The account, from 0.</param>
    /// <param name="accounts">Number of accounts.</param>
    public long PayerNear(long drawn, long accounts) =>
        drawn - (drawn % Count) + Index is var payer && payer < accounts ? payer : payer - Count;
}
