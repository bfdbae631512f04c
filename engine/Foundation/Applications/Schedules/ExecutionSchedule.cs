using System.Globalization;
using static System.FormattableString;

namespace Aurigraph.Applications.Schedules;

/// <summary>Which version of an application executes each log entry, and which calls are not executed. The rules of an entry follow from
/// its index alone, so they are the same whenever and wherever it is executed. Immutable.</summary>
/// <param name="EarlierVersions">The versions before the program's own, with ascending versions and entries.</param>
/// <param name="SkippedCalls">The calls that are invalid without being executed, in any order.</param>
public sealed record ExecutionSchedule(IReadOnlyList<EarlierVersion> EarlierVersions, IReadOnlyList<CallPlace> SkippedCalls)
{
    private const string Format = ";schedule=1";

    /// <summary>The program's own version executes everything.</summary>
    public static ExecutionSchedule Empty { get; } = new([], []);

    /// <summary>Whether it says the same as <see cref="Empty"/>.</summary>
    public bool IsEmpty => EarlierVersions.Count == 0 && SkippedCalls.Count == 0;

    /// <summary>Reads what <see cref="Encode"/> wrote; null if the text has another format.</summary>
    public static ExecutionSchedule? Decode(string text)
    {
        List<EarlierVersion> versions = [];
        List<CallPlace> skipped = [];
        foreach (string item in text.Split(';'))
        {
            if (item.Split('=', '@') is not [var name, var left, var right]
                || !int.TryParse(left, CultureInfo.InvariantCulture, out int number)
                || !long.TryParse(right, CultureInfo.InvariantCulture, out long entry))
                continue;
            if (name == "version")
                versions.Add(new EarlierVersion(number, entry));
            else
                skipped.Add(new CallPlace(entry, number));
        }
        var schedule = new ExecutionSchedule(versions, skipped);
        return schedule.Encode() == text ? schedule : null;
    }

    /// <summary>The text that follows the application's version in a data folder and in the digest of a handshake; empty for an empty
    /// schedule. A release without schedules therefore sees another version, and refuses the folder or the peer.</summary>
    public string Encode()
    {
        IEnumerable<string> versions = EarlierVersions.Select(earlier => Invariant($";version={earlier.Version}@{earlier.LastEntry}"));
        IEnumerable<string> skipped = SkippedCalls.Distinct().OrderBy(call => (call.Entry, call.Position))
            .Select(call => Invariant($";skip={call.Position}@{call.Entry}"));
        return IsEmpty ? "" : Format + string.Concat(versions.Concat(skipped));
    }

    /// <summary>The earlier version that executes an entry; null if the program's own version does.</summary>
    public int? EarlierVersionAt(long entry)
    {
        for (int i = 0; i < EarlierVersions.Count; i++)
        {
            if (entry <= EarlierVersions[i].LastEntry)
                return EarlierVersions[i].Version;
        }
        return null;
    }
}
