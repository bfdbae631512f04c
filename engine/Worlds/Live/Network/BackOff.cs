namespace Aurigraph.Live.Network;

/// <summary>Pauses between attempts. The longest possible pause doubles with each attempt, up to a limit. The actual pause is drawn from
/// the upper half of that range, so that nodes do not all reconnect at the same time.</summary>
internal sealed class BackOff(TimeSpan min, TimeSpan max, Func<double> draw)
{
    private TimeSpan? _longest;

    /// <summary>Returns the next pause.</summary>
    public TimeSpan Next()
    {
        TimeSpan longest = _longest ?? min;
        _longest = longest * 2 < max ? longest * 2 : max;
        return longest * (0.5 + (draw() / 2));
    }

    /// <summary>Starts again with the shortest pause, after a successful attempt.</summary>
    public void Reset() => _longest = null;
}
