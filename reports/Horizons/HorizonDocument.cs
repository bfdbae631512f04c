using System.Text.Json.Nodes;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Experiment;

namespace Aurigraph.Reports.Horizons;

/// <summary>A verdict over a horizon as JSON. Sizes are bytes, and times are seconds from the start of the load.</summary>
public static class HorizonDocument
{
    /// <summary>Builds the object.</summary>
    public static JsonObject Of(HorizonVerdict verdict)
    {
        ArgumentNullException.ThrowIfNull(verdict);
        return new JsonObject
        {
            ["seconds"] = verdict.Horizon.Seconds,
            ["tps"] = verdict.Tps,
            ["meanTps"] = Rounded(verdict.MeanShare * verdict.Tps),
            ["holds"] = verdict.Holds,
            ["holdsForSeconds"] = Rounded(verdict.HoldsForSeconds),
            ["sentence"] = verdict.Sentence,
            ["ends"] = List(verdict.Ends, end => new JsonObject
            {
                ["limit"] = end.Limit.ToString().ToLowerInvariant(),
                ["seconds"] = Rounded(end.Seconds),
                ["cause"] = end.Cause,
            }),
            ["disks"] = List(verdict.Disks, disk => new JsonObject
            {
                ["owner"] = disk.Owner,
                ["sizeBytes"] = disk.Size,
                ["neededBytes"] = Math.Ceiling(disk.Bytes),
                ["logBytes"] = Math.Round(disk.LogBytes),
                ["stateBytes"] = Math.Round(disk.StateBytes),
                ["archiveBytes"] = Math.Round(disk.ArchiveBytes),
                ["snapshotBytes"] = Math.Round(disk.SnapshotBytes),
            }),
            ["snapshot"] = SnapshotOf(verdict.Snapshot),
            ["snapshotFitsForSeconds"] = Rounded(verdict.NoRoomForSnapshot?.Seconds),
            ["memory"] = List(verdict.Memory, memory => new JsonObject
            {
                ["container"] = memory.Container,
                ["limitBytes"] = memory.Limit,
                ["peakBytes"] = Math.Round(memory.Bytes),
            }),
            ["lags"] = List(verdict.Lags, lag => new JsonObject
            {
                ["node"] = lag.Node.ToString(),
                ["msPerSecond"] = Rounded(lag.Share * 1e3),
                ["fallsOutSeconds"] = Rounded(lag.FallsOutSeconds),
            }),
            ["mergeDebtBytesPerSecond"] = Math.Round(verdict.MergeDebtBytesPerSecond),
            ["electionsPerHour"] = new JsonObject
            {
                ["estimate"] = Rounded(verdict.ElectionsPerHour.Estimate),
                ["low"] = Rounded(verdict.ElectionsPerHour.Low),
                ["high"] = Rounded(verdict.ElectionsPerHour.High),
            },
        };
    }

    /// <summary>The transfer of a snapshot; null for none.</summary>
    internal static JsonObject? SnapshotOf(SnapshotModel? snapshot) => snapshot is null ? null : new JsonObject
    {
        ["bytes"] = Math.Round(snapshot.Bytes),
        ["seconds"] = Rounded(snapshot.Seconds),
        ["limit"] = snapshot.Limit.ToString().ToLowerInvariant(),
        ["catchesUp"] = snapshot.CatchesUp,
    };

    private static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode> write) => new([.. items.Select(write)]);

    private static double? Rounded(double? value) => value is { } number && double.IsFinite(number) ? Math.Round(number, 1) : null;
}
