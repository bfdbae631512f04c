using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>What network faults do to the connections between a node and one of its peers.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="IsCutTo">Whether messages to the peer are lost.</param>
/// <param name="IsCutFrom">Whether messages from the peer are lost.</param>
/// <param name="Latency">Replaces the emulated latency to the peer; null if unchanged.</param>
/// <param name="ReturnLatency">The same for the way back. A lost packet is sent again after a multiple of the round trip.</param>
/// <param name="Loss">Probability that a packet to the peer is lost, in [0, 1); null if unchanged.</param>
/// <param name="Bandwidth">Limit of each connection to the peer.</param>
/// <param name="Rest">For how long <paramref name="Loss"/> and <paramref name="Bandwidth"/> still apply.</param>
public sealed record PathRule(
    NodeId Peer, bool IsCutTo, bool IsCutFrom, Duration? Latency, Duration? ReturnLatency, double? Loss, Bandwidth Bandwidth, Duration Rest)
{
    private const int FieldCount = 8;

    /// <summary>Whether it sets a loss or a bandwidth.</summary>
    public bool IsLimiting => Loss is not null || !Bandwidth.IsUnlimited;

    /// <summary>Whether it changes when the peer gets what is sent to it.</summary>
    public bool IsSlow => Latency is not null || IsLimiting;

    /// <summary>Whether the rule changes anything.</summary>
    public bool HasEffect => IsCutTo || IsCutFrom || IsSlow || ReturnLatency is not null;

    /// <summary>Reads the text that <see cref="ToString"/> writes.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out PathRule? rule)
    {
        ArgumentNullException.ThrowIfNull(text);
        rule = null;
        string[] fields = text.Split(',');
        if (fields.Length != FieldCount || !NodeId.TryParse(fields[0], out NodeId peer)
            || !bool.TryParse(fields[1], out bool isCutTo) || !bool.TryParse(fields[2], out bool isCutFrom)
            || !IsDuration(fields[3], out Duration? latency) || !IsDuration(fields[4], out Duration? returnLatency)
            || !IsNumber(fields[5], out double? loss) || loss is not (null or (>= 0 and < 1))
            || !IsNumber(fields[6], out double? bandwidth) || bandwidth is not > 0
            || !IsDuration(fields[7], out Duration? rest) || rest is null)
            return false;
        rule = new PathRule(peer, isCutTo, isCutFrom, latency, returnLatency, loss, new Bandwidth(bandwidth.Value), rest.Value);
        return true;
    }

    /// <summary>The fields in order, separated by commas: times in nanoseconds, bandwidth in bytes per second, nothing for null.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture,
        $"{Peer},{IsCutTo},{IsCutFrom},{Latency?.Nanoseconds},{ReturnLatency?.Nanoseconds},{Loss:R},{Bandwidth.BytesPerSecond:R},"
        + $"{Rest.Nanoseconds}");

    private static bool IsDuration(string text, out Duration? duration)
    {
        bool isValid = long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long nanoseconds);
        duration = isValid ? new Duration(nanoseconds) : null;
        return isValid || text.Length == 0;
    }

    private static bool IsNumber(string text, out double? number)
    {
        bool isValid = double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double value);
        number = isValid ? value : null;
        return isValid || text.Length == 0;
    }
}
