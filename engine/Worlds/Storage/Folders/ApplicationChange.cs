using System.Globalization;
using Aurigraph.Applications.Schedules;

namespace Aurigraph.Storage.Folders;

/// <summary>Decides whether a data folder may go on with another version or schedule of its application. It may if no entry that can have
/// been executed gets other rules.</summary>
/// <remarks>A node records its rules before it connects, and refuses peers with other ones. Every committed entry is in the logs of a
/// quorum, and a validator refuses a new version for an entry in its log. So rules that would change a committed entry never gain a
/// quorum. A skipped call is the exception, because it is committed: there, each node can only vouch that it has not executed the entry
/// itself.</remarks>
internal static class ApplicationChange
{
    private const long Never = long.MaxValue;

    /// <summary>Checks a folder, and changes nothing. If the rules differ, it reads the log, so this blocks.</summary>
    /// <param name="path">The data folder, locked.</param>
    /// <param name="recorded">The application and the schedule, as the folder has recorded them.</param>
    /// <param name="wanted">The settings of the node.</param>
    /// <param name="executes">Whether the node executes the entries that it applies.</param>
    /// <exception cref="DataFolderException">The folder cannot go on with these settings.</exception>
    public static void Require(StorePath path, string recorded, LedgerSettings wanted, bool executes)
    {
        if (recorded == wanted.Application + wanted.Schedule.Encode())
            return;
        string application = recorded.Split(';')[0];
        var before = new Rules(application, ExecutionSchedule.Decode(recorded[application.Length..]) ?? throw NewerFormat(path));
        var after = new Rules(wanted.Application, wanted.Schedule);
        if (before.Name != after.Name)
            StoredSettings.RequireApplication(path, application, wanted.Application);
        if (before.Version > after.Version)
            throw Refusal(path, $"the folder was written by {before}, but the scenario runs the older {after}",
                "Run the newer program. To undo an upgrade, give the old rules a still higher version, and upgrade to that");
        var progress = FolderProgress.Read(path);
        if (executes)
            RequireSameSkips(path, before.Schedule, after.Schedule, progress.Applied);
        RequireSameVersions(path, before, after, progress.Known);
    }

    private static void RequireSameSkips(StorePath path, ExecutionSchedule before, ExecutionSchedule after, long executed)
    {
        if (after.SkippedCalls.Except(before.SkippedCalls).Where(call => call.Entry <= executed).ToArray() is [var added, ..])
            throw Refusal(path, $"the scenario skips a call of entry {added.Entry}, but this node has already executed that entry",
                $"Remove `{added}` from `execution.skippedCalls` on all nodes, because a client may know the outcome of that call");
        if (before.SkippedCalls.Except(after.SkippedCalls).Where(call => call.Entry <= executed).ToArray() is [var removed, ..])
            throw Refusal(path, $"this node has skipped a call of entry {removed.Entry}, but the scenario would execute that call",
                $"Keep `{removed}` in `execution.skippedCalls`");
    }

    private static void RequireSameVersions(StorePath path, Rules before, Rules after, long known)
    {
        IEnumerable<long> beginnings = before.Schedule.EarlierVersions.Concat(after.Schedule.EarlierVersions).Select(v => v.LastEntry + 1);
        long changed = beginnings.Append(1).Where(entry => before.VersionAt(entry) != after.VersionAt(entry)).Append(Never).Min();
        // No node has got past a call that is newly skipped, so a mended version may take over the entries that wait behind that call.
        bool isBehindStuckCall = after.Schedule.SkippedCalls.Except(before.Schedule.SkippedCalls).Any(call => call.Entry <= changed);
        if (changed > known || isBehindStuckCall)
            return;
        throw Refusal(path,
            $"the folder was written by {before} up to entry {known}. Entry {changed} belongs to version {before.VersionAt(changed)}, "
            + $"but the scenario would execute it with version {after.VersionAt(changed)} of `{after.Name}`",
            RemedyFor(before, after, known));
    }

    private static string RemedyFor(Rules before, Rules after, long known)
    {
        IReadOnlyList<EarlierVersion> kept = before.Schedule.EarlierVersions;
        if (before.Version == after.Version || before.VersionAt(known) != before.Version)
            return $"Set `execution.earlierVersions: [ {string.Join(", ", kept)} ]`, as the folder has recorded it";
        return $"To upgrade, return the code of version {before.Version} from the application's `Previous`, and set "
            + $"`execution.earlierVersions: [ {string.Join(", ", kept.Append(new EarlierVersion(before.Version, known)))} ]` on all nodes. "
            + "If another node names a later entry, use that one. See \"Upgrade your application\" in the manual";
    }

    private static DataFolderException Refusal(StorePath path, string what, string remedy) =>
        new(FolderError.OtherSettings, path, what, remedy);

    private static DataFolderException NewerFormat(StorePath path) => new(FolderError.NewerFormat, path,
        "the folder records the versions of its application in a format that this release does not know", "Use a newer release");

    private sealed record Rules(string Application, ExecutionSchedule Schedule)
    {
        public string Name => Application.Split(' ')[0];

        public int Version => int.Parse(Application.Split(' ')[1], CultureInfo.InvariantCulture);

        public int VersionAt(long entry) => Schedule.EarlierVersionAt(entry) ?? Version;

        public override string ToString() => LedgerSettings.Describe(Application);
    }
}
