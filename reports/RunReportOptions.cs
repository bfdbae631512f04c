namespace Aurigraph.Reports;

/// <summary>Information for a report that the result does not contain.</summary>
public sealed record RunReportOptions
{
    /// <summary>Options without any information.</summary>
    public static RunReportOptions Default { get; } = new();

    /// <summary>What the model does not cover, one sentence each; null for the list in <see cref="ModelOmissions"/> that matches the
    /// run.</summary>
    public IReadOnlyList<string>? Omissions { get; init; }

    /// <summary>The command that repeats the run, ready for a shell; null for one that uses the resolved scenario next to the
    /// report.</summary>
    public string? ReplayCommand { get; init; }

    /// <summary>The date of the run, for the header. Null omits it, so that equal runs give equal pages.</summary>
    public DateOnly? Date { get; init; }

    /// <summary>Path of the page, as the terminal tells it to the reader.</summary>
    public string PagePath { get; init; } = "report.html";

    /// <summary>Whether the terminal shows more than the first screen.</summary>
    public bool HasDetails { get; init; }

    /// <summary>Peak memory of the process that ran it, in bytes; null omits it.</summary>
    public long? PeakMemory { get; init; }

    /// <summary>The scenario and its overrides, quoted for a shell; null omits the next command.</summary>
    public string? Arguments { get; init; }
}
