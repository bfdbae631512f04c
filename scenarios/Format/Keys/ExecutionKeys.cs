using Aurigraph.Applications.Schedules;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of the group <c>execution</c>.</summary>
internal static class ExecutionKeys
{
    private const int ItemsMax = 1_000;

    public static readonly Key<int> Version = new("version", Quantities.Integer.Between(1, 2_000_000_000),
        "The version. Your program must have its code, through the application's `Previous`.") { IsRequired = true };

    public static readonly Key<long> LastEntry = new("lastEntry", Quantities.LogIndex,
        "The last log entry that this version executes.") { IsRequired = true };

    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> EarlierVersions = new("earlierVersions",
        new ListShape<KeyValues>(new GroupShape("an earlier version", Version, LastEntry) { Flow = true }, 0, ItemsMax),
        "The versions that the ledger was upgraded from, oldest first. The program's own version executes all later entries.")
    { Default = "[]" };

    public static readonly Key<long> Entry = new("entry", Quantities.LogIndex, "The log entry of the call.") { IsRequired = true };

    public static readonly Key<int> Position = new("position", Quantities.Integer,
        "Its position in the batch of that entry, from 0.") { IsRequired = true };

    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> SkippedCalls = new("skippedCalls",
        new ListShape<KeyValues>(new GroupShape("a skipped call", Entry, Position) { Flow = true }, 0, ItemsMax),
        "Calls that no node could execute. Nodes give them the outcome `invalid` without running the application.") { Default = "[]" };

    public static readonly GroupShape Group = new("the execution group", EarlierVersions, SkippedCalls);

    /// <summary>The schedule that a group without errors describes; an empty one without a group.</summary>
    public static ExecutionSchedule Schedule(KeyValues? group) => group is null ? ExecutionSchedule.Empty : new ExecutionSchedule(
        [.. group.Get(EarlierVersions).Select(item => new EarlierVersion(item.Value.Get(Version), item.Value.Get(LastEntry)))],
        [.. group.Get(SkippedCalls).Select(item => new CallPlace(item.Value.Get(Entry), item.Value.Get(Position)))]);
}
