using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Node.Records;

namespace Aurigraph.Live.Endpoints.Records;

/// <summary>Holds the values of records while they are sent. Large values share a limited room, and replies with the same value share one
/// copy of it. Requests wait for room in the order of their arrival, and slow readers are closed meanwhile. Thread-safe.</summary>
internal sealed class ReplyValues : IDisposable
{
    /// <summary>A value up to this size needs no room. It counts for its connection, like a buffer.</summary>
    private const int SmallBytesMax = LongReply.PieceBytes;

    /// <summary>A connection brings no further value in while it has this part of the room, so that it cannot make others wait.</summary>
    private const int RoomPerConnection = 4;

    private static readonly TimeSpan SearchInterval = TimeSpan.FromMilliseconds(50);

    private readonly ConnectionGate _gate;
    private readonly long _room;
    private readonly ITimer _search;

    // The lock guards all fields below, and the fields of the places and copies.
    private readonly Lock _lock = new();
    private readonly LinkedList<Place> _waiting = new();
    private readonly Dictionary<string, Copy> _newest = new(StringComparer.Ordinal);
    private readonly Dictionary<GatedConnection, long> _broughtBy = [];
    private long _used;

    /// <summary>Whether a request waits because the room is full, and not only because its own connection has too much.</summary>
    private bool _isFull;

    /// <summary>Begins with an empty room.</summary>
    /// <param name="gate">Counts the memory, and closes slow readers.</param>
    /// <param name="room">The bytes of all large values together. A single value always fits.</param>
    public ReplyValues(ConnectionGate gate, long room)
    {
        (_gate, _room) = (gate, room);
        _search = gate.Clock.CreateTimer(_ => gate.CloseSlowReaders(asking: null), null, Timeout.InfiniteTimeSpan, SearchInterval);
    }

    /// <summary>Returns the place for the value of one request, which is still empty.</summary>
    public Place NewPlace(string key, GatedConnection connection) => new(this, key, connection);

    /// <inheritdoc/>
    public void Dispose() => _search.Dispose();

    private bool MayBring(Place place) => _broughtBy.GetValueOrDefault(place.Connection) < _room / RoomPerConnection;

    private bool Fits(Place place) => _used == 0 || _used + place.Bytes <= _room;

    private Copy Bring(Place place)
    {
        Copy copy = _newest[place.Key] = new Copy(place.Key, place.Bytes, place.Connection);
        _used += copy.Bytes;
        _gate.Add(copy.Bytes);
        return copy;
    }

    /// <summary>Counts one more or one less user of a copy. It counts for its bringer only while that connection uses it.</summary>
    private void CountUser(Copy? copy, GatedConnection connection, int more)
    {
        if (copy is null)
            return;
        if (connection == copy.Bringer)
        {
            long bytes = copy.Bytes * (Math.Sign(copy.UsersOfBringer + more) - Math.Sign(copy.UsersOfBringer));
            copy.UsersOfBringer += more;
            if ((_broughtBy[connection] = _broughtBy.GetValueOrDefault(connection) + bytes) == 0)
                _broughtBy.Remove(connection);
        }
        if ((copy.Users += more) > 0)
            return;
        if (_newest.GetValueOrDefault(copy.Key) == copy)
            _newest.Remove(copy.Key);
        _used -= copy.Bytes;
        _gate.Add(-copy.Bytes);
    }

    /// <summary>Gives room to those who wait. All who wait for the same record get the same room, because they will probably read the same
    /// value.</summary>
    private void Serve()
    {
        bool isFull = false;
        foreach (Place place in _waiting.ToArray())
        {
            if (_newest.GetValueOrDefault(place.Key) is { Value: null } empty && empty.Bytes >= place.Bytes)
                place.Grant(empty);
            else if (MayBring(place) && !isFull && Fits(place))
                place.Grant(Bring(place));
            else
                isFull |= MayBring(place);
        }
        if (isFull != _isFull)
            _search.Change(isFull ? SearchInterval : Timeout.InfiniteTimeSpan, SearchInterval);
        _isFull = isFull;
    }

    /// <summary>What one request has in the room, or waits for.</summary>
    internal sealed class Place(ReplyValues values, string key, GatedConnection connection) : IDisposable
    {
        private Copy? _copy;
        private int _smallBytes;
        private LinkedListNode<Place>? _inQueue;
        private TaskCompletionSource? _granted;
        private bool _isDisposed;

        public string Key => key;

        public GatedConnection Connection => connection;

        /// <summary>The size of the large value that was read last.</summary>
        public int Bytes { get; private set; }

        /// <summary>Counts the value of a reading until this place is disposed of.</summary>
        /// <returns>The reading to send. Null if there is no room; then call <see cref="UntilRoomAsync"/>, and read again.</returns>
        public RecordReading? TryKeep(RecordReading reading)
        {
            ReadOnlyMemory<byte> value = reading.Value.GetValueOrDefault();
            lock (values._lock)
            {
                if (_isDisposed)
                    return null;
                if (value.Length <= SmallBytesMax)
                {
                    connection.Add(_smallBytes = value.Length);
                    return reading;
                }
                Bytes = value.Length;
                Use(CopyFor(value));
                RecordReading? kept = _copy is null ? null : reading with { Value = _copy.Value ??= value };
                if (kept is null)
                    Enqueue();
                values.Serve();
                return kept;
            }
        }

        /// <summary>Completes when there is room for a value like the one that could not be kept.</summary>
        public Task UntilRoomAsync(CancellationToken cancellation) => _granted!.Task.WaitAsync(cancellation);

        /// <summary>Gives up the room, or the wait for it.</summary>
        public void Dispose()
        {
            lock (values._lock)
            {
                _isDisposed = true;
                connection.Add(-_smallBytes);
                if (_granted is null && _copy is null)
                    return;
                _inQueue?.List?.Remove(_inQueue);
                Use(null);
                values.Serve();
            }
        }

        /// <summary>Ends the wait. Only with the lock.</summary>
        internal void Grant(Copy room)
        {
            values._waiting.Remove(_inQueue!);
            Use(room);
            _granted!.SetResult();
        }

        private Copy? CopyFor(ReadOnlyMemory<byte> value)
        {
            if (_copy?.Takes(value) == true)
                return _copy;
            if (values._newest.GetValueOrDefault(key) is { } newest && newest.Takes(value))
                return newest;
            Use(null);
            return !values._isFull && values.MayBring(this) && values.Fits(this) ? values.Bring(this) : null;
        }

        private void Enqueue()
        {
            _granted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _inQueue = values._waiting.AddLast(this);
        }

        private void Use(Copy? copy)
        {
            values.CountUser(copy, connection, 1);
            values.CountUser(_copy, connection, -1);
            _copy = copy;
        }
    }

    /// <summary>Room for one value of a record.</summary>
    /// <param name="key">The key of the record.</param>
    /// <param name="bytes">The size of the room.</param>
    /// <param name="bringer">The connection whose request has taken the room.</param>
    internal sealed class Copy(string key, int bytes, GatedConnection bringer)
    {
        public string Key => key;

        public int Bytes => bytes;

        public GatedConnection Bringer => bringer;

        /// <summary>Null until one of its users has read the record.</summary>
        public ReadOnlyMemory<byte>? Value { get; set; }

        /// <summary>The places that send the value, or are about to read it.</summary>
        public int Users { get; set; }

        /// <summary>The users that belong to <see cref="Bringer"/>.</summary>
        public int UsersOfBringer { get; set; }

        /// <summary>Whether it has this value, or is empty and large enough.</summary>
        public bool Takes(ReadOnlyMemory<byte> value) => Value is { } own ? own.Span.SequenceEqual(value.Span) : value.Length <= bytes;
    }
}
