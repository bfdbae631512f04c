using System.Buffers.Binary;
using System.Net.Sockets;

namespace Aurigraph.Live.Network;

/// <summary>Sends and receives frames over one connection, with credits: the bytes that one side has sent and the other has not delivered
/// never exceed the window.
/// <para>The wire carries two kinds of records. Data: a length (4 bytes) and as many bytes of frames; a frame may continue in the next
/// record. Credit: 0xFFFFFFFF (4 bytes) and the total bytes of frames credited on this connection (8 bytes). A credit never has to wait for
/// the end of a frame. Numbers are little-endian.</para>
/// <para>A lane keeps its messages in order, so the chunks of a large message are not mixed with other messages. Urgent messages have their
/// own lane.</para></summary>
internal sealed partial class FramedConnection : IDisposable
{
    internal const uint CreditMark = uint.MaxValue;
    internal const int CreditSize = 12;
    internal const int RecordHeader = 4;

    private readonly ITransport _transport;
    private readonly SendQueue _queue;
    private readonly IFrameSink _sink;
    private readonly long _window;
    private readonly int _chunk;
    private readonly byte[] _prefix = new byte[CreditSize + RecordHeader];
    private readonly Action? _drained;
    private long _sent;
    private long _credited;
    private int _closed;

    /// <summary>Wraps a transport.</summary>
    /// <param name="transport">The transport. It is disposed with the connection.</param>
    /// <param name="queue">Frames to send.</param>
    /// <param name="sink">Receives the frames.</param>
    /// <param name="limits">Window and chunk.</param>
    /// <param name="bufferSize">Largest size of the receive buffer in bytes. Larger frames get their own array.</param>
    /// <param name="drained">Called when a sender that was refused may try again; null for none.</param>
    public FramedConnection(ITransport transport, SendQueue queue, IFrameSink sink, LaneLimits limits, int bufferSize, Action? drained)
    {
        (_transport, _queue, _sink, _drained) = (transport, queue, sink, drained);
        (_window, _chunk) = (limits.Window, (int)Math.Min(limits.Chunk, int.MaxValue / 2));
        (_buffer, _bufferMax) = (new byte[Math.Min(FirstBuffer, bufferSize)], bufferSize);
        Ledger = new CreditLedger(_window, queue.Wake);
    }

    /// <summary>Credit for received frames.</summary>
    public CreditLedger Ledger { get; }

    /// <summary>Bytes of frames sent and not yet credited.</summary>
    public long InFlight => Volatile.Read(ref _sent) - Volatile.Read(ref _credited);

    /// <summary>Sends and receives until the connection ends.</summary>
    /// <returns>Why it ended; null when one side closed it.</returns>
    public async Task<Exception?> RunAsync()
    {
        Task<Exception?> receiving = EndingAsync(ReceiveAsync);
        Task<Exception?> sending = EndingAsync(SendAsync);
        Task<Exception?> first = await Task.WhenAny(receiving, sending).ConfigureAwait(false);
        bool wasClosed = Volatile.Read(ref _closed) != 0;
        Dispose();
        await Task.WhenAll(receiving, sending).ConfigureAwait(false);
        Exception? why = await receiving.ConfigureAwait(false);
        if (why is not ConnectionException)
            why = await first.ConfigureAwait(false);
        return wasClosed ? null : why;
    }

    /// <summary>Closes the connection. <see cref="RunAsync"/> then completes.</summary>
    public void Dispose()
    {
        if (Interlocked.Exchange(ref _closed, 1) != 0)
            return;
        _transport.Dispose();
        _queue.Wake();
    }

    /// <summary>Runs a loop and returns the exception that ended it. Only exceptions that can end a connection are returned; any other one
    /// is a bug and is thrown.</summary>
    private static async Task<Exception?> EndingAsync(Func<Task> loop)
    {
        try
        {
            await loop().ConfigureAwait(false);
            return null;
        }
        catch (Exception ending) when (ending is SocketException or IOException or ObjectDisposedException or ConnectionException)
        {
            return ending;
        }
    }

    private async Task SendAsync()
    {
        List<ArraySegment<byte>> pieces = [];
        while (Volatile.Read(ref _closed) == 0)
        {
            if (_drained is not null && _queue.TakeDrainedNotice())
                _drained();
            if (NextRecords(pieces))
            {
                try
                {
                    await _transport.SendAsync(pieces).ConfigureAwait(false);
                }
                finally
                {
                    _queue.Sent();
                }
            }
            else
            {
                await _queue.WaitAsync().ConfigureAwait(false);
            }
        }
    }

    /// <summary>Collects what can be sent now: a credit if enough is owed, and as many bytes of frames as the window allows. Returns false
    /// if there is nothing to send.</summary>
    private bool NextRecords(List<ArraySegment<byte>> pieces)
    {
        pieces.Clear();
        int prefix = 0;
        if (Ledger.HasNews)
        {
            BinaryPrimitives.WriteUInt32LittleEndian(_prefix, CreditMark);
            BinaryPrimitives.WriteInt64LittleEndian(_prefix.AsSpan(RecordHeader), Ledger.TakeCredit());
            prefix = CreditSize;
        }
        pieces.Add(default);
        int taken = _queue.Take(Math.Min(_chunk, _window - InFlight), pieces);
        if (taken > 0)
        {
            BinaryPrimitives.WriteInt32LittleEndian(_prefix.AsSpan(prefix), taken);
            prefix += RecordHeader;
            Volatile.Write(ref _sent, _sent + taken);
        }
        pieces[0] = new ArraySegment<byte>(_prefix, 0, prefix);
        return prefix > 0;
    }
}
