using System.Globalization;

namespace Aurigraph.Calibration.CostTables;

/// <summary>Converts disk measurements to keys of a scenario.</summary>
public static class DiskSettings
{
    private static readonly string[] Costs = ["diskSyncLatency", "diskBandwidth", "diskReadBandwidth", "diskReadIops", "diskReadLatency"];

    /// <summary>The keys for the disks of all hosts, then those for the disk of one host, with their values. Keys that were not measured
    /// are left out.</summary>
    public static IReadOnlyList<(string Key, string Value)> Of(CalibrationResult result)
    {
        MeasuredCost[] measured = [.. Costs.SelectMany(key => result.Costs.Where(c => c.Key == key))];
        return [.. measured.Select(c => ($"costs.{c.Key}", Value(c))),
            .. measured.SelectMany(c => HostKey(c.Key) is { } key
            ? [($"deployment.hosts[].disk.{key}", Value(c))] : Array.Empty<(string, string)>())];
    }

    /// <summary>The group <c>disk</c> for one host in a scenario.</summary>
    public static string Host(CalibrationResult result)
    {
        IEnumerable<string> keys = result.Costs.Where(c => HostKey(c.Key) is not null).Select(c => $"{HostKey(c.Key)}: {Value(c)}");
        return $"disk: {{ {string.Join(", ", keys)} }}";
    }

    private static string? HostKey(string cost) => cost switch
    {
        "diskSyncLatency" => "syncLatency",
        "diskBandwidth" => "bandwidth",
        _ => null,
    };

    private static string Value(MeasuredCost cost)
    {
        (double scaled, string unit) = cost.Key switch
        {
            "diskBandwidth" or "diskReadBandwidth" => (cost.Value / 1e6, "MB/s"),
            "diskReadIops" => (cost.Value / 1e3, "K/s"),
            _ => (cost.Value / 1e3, "us"),
        };
        return CalibratedTable.Rounded(scaled).ToString("0.########", CultureInfo.InvariantCulture) + unit;
    }
}
