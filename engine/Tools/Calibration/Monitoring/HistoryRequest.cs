namespace Aurigraph.Calibration.Monitoring;

/// <summary>Where to read the history of a network, and which part of it.</summary>
/// <param name="Source">The address of Prometheus, or the path of an export.</param>
public sealed record HistoryRequest(string Source)
{
    /// <summary>The start: RFC 3339, Unix time, or a duration before now such as <c>48h</c>. Null for 48 hours before the end, or for
    /// the start of an export.</summary>
    public string? From { get; init; }

    /// <summary>The end, written like <see cref="From"/>. Null for now, or for the end of an export.</summary>
    public string? To { get; init; }

    /// <summary>The name of a mapping in the catalog, or a path.</summary>
    public string Mapping { get; init; } = "aurigraph";

    /// <summary>A file with a bearer token or with <c>user:password</c>; null for none.</summary>
    public string? CredentialsFile { get; init; }

    /// <summary>Further headers of each query, as <c>NAME: VALUE</c>.</summary>
    public IReadOnlyList<string> Headers { get; init; } = [];

    /// <summary>Where to save the answers, so that they can be a <see cref="Source"/>; null for nowhere.</summary>
    public string? ExportFile { get; init; }

    /// <summary>How long to wait for the first answer. That query is for a single moment, which takes a server no time, so a wrong address
    /// shows early.</summary>
    internal TimeSpan FirstPatience { get; init; } = TimeSpan.FromSeconds(10);
}
