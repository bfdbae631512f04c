using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Live.Load;

/// <summary>Frames between load drivers and nodes. Numbers are little-endian.</summary>
internal static class ClientFrames
{
    /// <summary>Driver to node: a submission of transactions. Number of the submission (8 bytes), count (4), due times (8 each),
    /// transactions.</summary>
    public const byte Submit = 1;

    /// <summary>Node to driver: transactions of a submission are final. Number of the submission (8 bytes), first (4), count (4). A frame
    /// may have several such ranges.</summary>
    public const byte Final = 2;

    /// <summary>Node to driver: transactions of a submission were rejected. Reason (1 byte), number of the submission (8), first (4), count
    /// (4).</summary>
    public const byte Rejected = 3;

    /// <summary>Driver to node: asks for room for transactions that are not made yet. Their count (4 bytes).</summary>
    public const byte Offer = 4;

    /// <summary>Node to driver: answers the oldest offer. How many of its transactions the driver is to submit (4 bytes). The others are
    /// rejected as overloaded.</summary>
    public const byte Grant = 5;

    /// <summary>Driver to validator, only with <c>workload.operations</c>: a request of the key-value store.</summary>
    public const byte Operate = 6;

    /// <summary>Validator to driver: the answer to such a request.</summary>
    public const byte Operated = 7;

    /// <summary>Bytes of a submission before its due times.</summary>
    public const int SubmitHeader = 12;

    /// <summary>Bytes of one range of a submission.</summary>
    public const int RangeSize = 16;

    /// <summary>Maximum number of transactions in a submission or an offer.</summary>
    public const int MaxTransactions = 20_000;

    /// <summary>Number of transactions that fit into a submission, at least 1.</summary>
    /// <param name="size">Size of a transaction in bytes.</param>
    /// <param name="frame">Maximum size of a frame.</param>
    public static int TransactionsIn(int size, ByteCount frame) =>
        (int)Math.Clamp((frame.Bytes - ClientConnection.FrameHeader - SubmitHeader) / (size + sizeof(long)), 1, MaxTransactions);

    /// <summary>Writes a submission without its transactions.</summary>
    public static byte[] WriteSubmit(long number, ReadOnlySpan<long> scheduled)
    {
        byte[] bytes = new byte[SubmitHeader + (scheduled.Length * sizeof(long))];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, number);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(8), scheduled.Length);
        MemoryMarshal.AsBytes(scheduled).CopyTo(bytes.AsSpan(SubmitHeader));
        return bytes;
    }

    /// <summary>Reads a submission.</summary>
    /// <param name="frame">Payload of the frame.</param>
    /// <param name="size">Size of a plain transfer in bytes.</param>
    /// <exception cref="FormatException">The payload is not a valid submission.</exception>
    public static (long Number, long[] Scheduled, ReadOnlyMemory<byte> Content) ReadSubmit(ReadOnlyMemory<byte> frame, int size)
    {
        if (frame.Length < SubmitHeader)
            throw new FormatException($"A submission has {frame.Length} bytes; at least {SubmitHeader} were expected.");
        int count = BinaryPrimitives.ReadInt32LittleEndian(frame.Span[8..]);
        int head = SubmitHeader + (count * sizeof(long));
        if (count is < 1 or > MaxTransactions || frame.Length < head
            || new TransactionRanges(frame.Span[head..], size).Measure() != (count, frame.Length - head))
            throw new FormatException($"A submission announces {count} transactions of {size} bytes, but has {frame.Length} bytes.");
        long[] scheduled = MemoryMarshal.Cast<byte, long>(frame.Span.Slice(SubmitHeader, count * sizeof(long))).ToArray();
        for (int i = 1; i < count; i++)
        {
            if (scheduled[i] < scheduled[i - 1])
                throw new FormatException("The due times of a submission are not in order.");
        }
        return (BinaryPrimitives.ReadInt64LittleEndian(frame.Span), scheduled, frame[head..]);
    }

    /// <summary>Writes an offer or a grant.</summary>
    public static byte[] WriteCount(int count)
    {
        byte[] bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, count);
        return bytes;
    }

    /// <summary>Reads an offer or a grant.</summary>
    /// <exception cref="FormatException">The payload is not a count from 0 to <see cref="MaxTransactions"/>.</exception>
    public static int ReadCount(ReadOnlySpan<byte> frame) =>
        frame.Length == sizeof(int) && BinaryPrimitives.ReadInt32LittleEndian(frame) is >= 0 and <= MaxTransactions and var count
            ? count
            : throw new FormatException($"An offer or a grant must have 4 bytes, with a count from 0 to {MaxTransactions}.");

    /// <summary>Writes a range of a submission.</summary>
    public static void WriteRange(Span<byte> bytes, long number, int first, int count)
    {
        BinaryPrimitives.WriteInt64LittleEndian(bytes, number);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[8..], first);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[12..], count);
    }

    /// <summary>Reads a range of a submission.</summary>
    public static (long Number, int First, int Count) ReadRange(ReadOnlySpan<byte> bytes) =>
        (BinaryPrimitives.ReadInt64LittleEndian(bytes), BinaryPrimitives.ReadInt32LittleEndian(bytes[8..]),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[12..]));

    /// <summary>Converts a byte to a rejection reason.</summary>
    /// <exception cref="FormatException">There is no such reason.</exception>
    public static RejectionReason Reason(byte value) => Enum.IsDefined((RejectionReason)value)
        ? (RejectionReason)value
        : throw new FormatException($"A rejection has the unknown reason {value}.");
}
