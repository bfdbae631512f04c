using System.Globalization;
using Aurigraph.Measurement;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Live;

/// <summary>Describes a comparison with a live run.</summary>
internal static class LiveWords
{
    /// <summary>Title of the table.</summary>
    public const string Title = "Last known error of a projection";

    /// <summary>Summary of the errors, starting in lower case.</summary>
    public static string Finding(LiveComparison live)
    {
        string finding = ProjectionTable.Finding(live.Figures);
        return char.ToLowerInvariant(finding[0]) + finding[1..];
    }

    /// <summary>The figure with the largest error, in short form.</summary>
    public static string Worst(LiveComparison live)
    {
        ProjectedFigure? worst = live.Figures.Where(f => f.ErrorPercent is not null).MaxBy(f => Math.Abs(f.ErrorPercent!.Value));
        return worst is null ? $"unknown for {live.Scenario}"
            : $"at most {ProjectionTable.ErrorText(worst.ErrorPercent)} ({worst.Metric}), {live.Scenario}";
    }

    /// <summary>Scenario, date and machine of the run, with a note if it is not the machine of the study.</summary>
    /// <param name="live">The comparison.</param>
    /// <param name="here">The machine of the study.</param>
    public static string Drawn(LiveComparison live, MachineEnvironment here)
    {
        string date = live.Date.ToString("d MMM yyyy", CultureInfo.InvariantCulture);
        string[] facts = [.. new[] { live.Machine.Cores > 0 ? Counted.Of(live.Machine.Cores, "core") : "",
            live.Machine.Cpu, live.Machine.Os,
            live.Machine.Runtime }.Where(f => f.Length > 0)];
        string machine = facts.Length == 0 ? "on an unnamed machine" : $"on {string.Join(", ", facts)}";
        string other = facts.Length > 0 && (live.Machine.Cores, live.Machine.Cpu) != (here.Cores, here.Cpu)
            ? ", not the machine of this study" : "";
        string pilot = live.Pilot is not { } used ? "" : used ? ", projected with a pilot" : ", projected without a pilot";
        return $"Live run of {live.Scenario}, {date}, {machine}{other}{pilot}; errors in percent of the measured value";
    }
}
