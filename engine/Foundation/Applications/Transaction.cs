using System.Buffers.Binary;

namespace Aurigraph.Applications;

/// <summary>A transaction as an application sees it. It is valid only during the call that gets it.</summary>
public readonly ref struct Transaction
{
    /// <summary>The position of its kind in <see cref="IApplication.Kinds"/>, from 0.</summary>
    public int Kind { get; init; }

    /// <summary>The account that signed it. The application decides what that account may do.</summary>
    public int Signer { get; init; }

    /// <summary>The accounts that it may change, in the order in which they were named. An account may appear twice.</summary>
    public ReadOnlySpan<int> Writes { get; init; }

    /// <summary>The accounts that it only reads, in the order in which they were named.</summary>
    public ReadOnlySpan<int> Reads { get; init; }

    /// <summary>The keys of the records that it may create, change or delete, in the order in which they were named. A key may appear
    /// twice.</summary>
    public ReadOnlySpan<string> WriteKeys { get; init; }

    /// <summary>The keys of the records that it only reads, in the order in which they were named.</summary>
    public ReadOnlySpan<string> ReadKeys { get; init; }

    /// <summary>Its data; may be empty.</summary>
    public ReadOnlySpan<byte> Data { get; init; }

    /// <summary>The number of the log entry that holds it, from 1. It never falls and is the same on all nodes, so it can stand for the
    /// time. The transactions of a batch share it.</summary>
    public long LogIndex { get; init; }

    /// <summary>The number of keys that it names.</summary>
    internal int KeyCount => WriteKeys.Length + ReadKeys.Length;

    /// <summary>Reads a number that was added with <see cref="TransactionDraft.Add(long)"/>.</summary>
    /// <param name="position">Its position among the numbers at the start of the data, from 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">The data is too short.</exception>
    public long Number(int position) => BinaryPrimitives.ReadInt64LittleEndian(Data[checked(position * sizeof(long))..]);
}
