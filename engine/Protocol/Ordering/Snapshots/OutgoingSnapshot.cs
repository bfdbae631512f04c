using Aurigraph.Units;

namespace Aurigraph.Ordering.Snapshots;

/// <summary>Decides when to send which bytes of a snapshot to one node, with a limited number unanswered and at a limited rate. Resumes
/// after an interruption and gives up when nothing arrives any more.</summary>
/// <remarks>The window begins with a few parts, grows by what is confirmed, and begins again after a time-out. So a slow link or a hanging
/// disk does not get a whole window of repetitions every time.</remarks>
/// <param name="total">Size of the snapshot in bytes.</param>
/// <param name="rate">The maximum rate, in bytes per second.</param>
/// <param name="slowdown">The factor of a scale model.</param>
/// <param name="room">Most bytes of a snapshot that a frame holds.</param>
/// <param name="partBytesMax">Size of the largest part.</param>
internal sealed class OutgoingSnapshot(
    long total, long rate, double slowdown = 1, long room = long.MaxValue, long partBytesMax = SnapshotPart.BytesMax)
{
    private const int UnansweredMax = 10;

    // At a low rate, a part leaves every two seconds, so that neither side takes the other for dead.
    private readonly long _partBytes = (long)Math.Clamp(2 * rate * slowdown, 1, Math.Min(partBytesMax, room));
    private readonly long _windowBytesMin = SnapshotPart.WindowParts * partBytesMax;

    // A part may make up for so much lateness of the timer and the disk. Otherwise their delays would add up, and lower the rate.
    private readonly Duration _latenessMax = Duration.FromMilliseconds(50) * slowdown;
    private readonly Duration _retryAfter = Duration.FromMilliseconds(500) * slowdown;
    private long _sent;
    private long _confirmedInARow;

    // The part being read from disk; null when none is.
    private SnapshotPart? _reading;

    // Retries since the last progress, and since the last answer of any kind.
    private int _retries;
    private int _unanswered;
    private VirtualTime _nextAt;
    private VirtualTime _progressAt;

    /// <summary>Bytes that have arrived.</summary>
    public long Received { get; private set; }

    /// <summary>Whether all bytes have arrived.</summary>
    public bool IsDone => Received >= total;

    /// <summary>Whether the receiver has fallen silent, or has answered for long without progress: then its disk hangs.</summary>
    public bool HasFailed => _unanswered > UnansweredMax || _retryAfter * _retries > LogClaim.Patience * slowdown;

    /// <summary>Returns the next part to send now, or null.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="windowBytesMax">The most bytes that may be unanswered. A few parts always may.</param>
    public SnapshotPart? Next(VirtualTime now, long windowBytesMax = 0)
    {
        if (_reading is not null)
            return null;
        if (_progressAt == VirtualTime.Zero)
            _progressAt = _nextAt = now;
        long window = Math.Max(_windowBytesMin, Math.Min(_windowBytesMin + _confirmedInARow, windowBytesMax));
        bool mayGo = now >= _nextAt && _sent < total && (_sent == Received || _sent - Received < window);
        return mayGo ? new SnapshotPart(_sent, Math.Min(_partBytes, total - _sent), total) : null;
    }

    /// <summary>Records that a part is being read from disk. There is no next part until <see cref="WasRead"/>.</summary>
    public void Reading(SnapshotPart part) => _reading = part;

    /// <summary>Records that a part was read. Returns false if it is not the one being read.</summary>
    public bool WasRead(SnapshotPart part)
    {
        if (part != _reading)
            return false;
        _reading = null;
        return true;
    }

    /// <summary>Records that a part was sent. Delays the next one according to the rate.</summary>
    public void Sent(SnapshotPart part, VirtualTime now)
    {
        _sent = part.Offset + part.Length;
        _nextAt = VirtualTime.Max(_nextAt, now - _latenessMax) + Duration.FromSeconds((double)part.Length / rate);
    }

    /// <summary>Records how much the receiver has. This can be less than before if it started over.</summary>
    public void Arrived(long received, VirtualTime now)
    {
        _unanswered = 0;
        if (received > Received)
            (_retries, _confirmedInARow) = (0, _confirmedInARow + received - Received);
        if (received != Received)
            _progressAt = now;
        Received = received;
        _sent = Math.Max(_sent, received);
    }

    /// <summary>Checks for a timeout: parts that were not answered in time count as lost.</summary>
    public void Check(VirtualTime now)
    {
        if (now - _progressAt < _retryAfter)
            return;
        _progressAt = now;
        _retries++;
        _unanswered++;
        (_sent, _confirmedInARow) = (Received, 0);
    }

    /// <summary>How long to wait before the next check.</summary>
    public Duration Wait(VirtualTime now) => now < _nextAt ? Duration.Min(_nextAt - now, _retryAfter) : _retryAfter;
}
