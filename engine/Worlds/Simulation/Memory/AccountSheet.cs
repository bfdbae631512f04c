using System.Runtime.CompilerServices;
using Aurigraph.Measurement;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Memory;

/// <summary>Bytes held per memory account, now and at the peak of their total.</summary>
/// <remarks>A struct, so that it lies inside its owner. Never copy it.</remarks>
internal struct AccountSheet
{
    private long _peak;
    private long _total;
    private ByAccount _held;
    private ByAccount _atPeak;
    private VirtualTime _peakAt;

    /// <summary>All memory accounts.</summary>
    public static MemoryAccount[] Accounts { get; } = Enum.GetValues<MemoryAccount>();

    /// <summary>Bytes held in all accounts.</summary>
    public readonly long Total => _total;

    /// <summary>The number of refused requests.</summary>
    public long Refusals { get; set; }

    /// <summary>The highest total so far.</summary>
    public readonly MemoryPeak Peak => new(new ByteCount(_peak), _peakAt, Split(_atPeak));

    /// <summary>Bytes held now, by account.</summary>
    public readonly MemoryByAccount Held => Split(_held);

    /// <summary>Bytes held in one account.</summary>
    public readonly long this[MemoryAccount account] => _held[(int)account];

    /// <summary>Adds bytes to an account; a negative number removes them.</summary>
    public void Add(MemoryAccount account, long bytes, VirtualTime now)
    {
        _held[(int)account] += bytes;
        _total += bytes;
        if (Total <= _peak)
            return;
        _peak = Total;
        _peakAt = now;
        _atPeak = _held;
    }

    private static MemoryByAccount Split(ReadOnlySpan<long> bytes) => new(
        Mempool: bytes[(int)MemoryAccount.Mempool],
        Bodies: bytes[(int)MemoryAccount.Bodies],
        Log: bytes[(int)MemoryAccount.Log],
        StateCache: bytes[(int)MemoryAccount.StateCache],
        WriteBuffer: bytes[(int)MemoryAccount.WriteBuffer],
        Network: bytes[(int)MemoryAccount.Network],
        Runtime: bytes[(int)MemoryAccount.Runtime]);

    [InlineArray((int)MemoryAccount.Runtime + 1)]
    private struct ByAccount
    {
        private long _bytes;
    }
}
