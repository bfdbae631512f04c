namespace Aurigraph.Experiment;

/// <summary>A scenario key with an uncertain value: its nominal value, and what else it may be.</summary>
public sealed record UncertainInput
{
    /// <summary>The key, for example <c>storage.cache</c> or <c>costs.diskReadLatency</c>.</summary>
    public required string Path { get; init; }

    /// <summary>What the key belongs to if its path only has a number for it, for example <c>validator containers</c>; else
    /// empty.</summary>
    public string Owner { get; init; } = "";

    /// <summary>The value that a single run uses, as written in the file.</summary>
    public required string Nominal { get; init; }

    /// <summary>Low end of the range, as written; null if <see cref="Among"/> lists the values.</summary>
    public string? Low { get; init; }

    /// <summary>High end of the range, as written; null if <see cref="Among"/> lists the values.</summary>
    public string? High { get; init; }

    /// <summary>The possible values, equally likely; empty if there is a range.</summary>
    public IReadOnlyList<string> Among { get; init; } = [];

    /// <summary>The distribution within the range, as written in the file; <c>among</c> for a list of values.</summary>
    public required string Distribution { get; init; }

    /// <summary>The source of the range or the values.</summary>
    public required string Source { get; init; }

    /// <summary>Whether its source marks it as a guess, by beginning with that word.</summary>
    public bool IsGuess => Source.StartsWith("guess", StringComparison.OrdinalIgnoreCase);

    /// <summary>The file that states it.</summary>
    public required string File { get; init; }

    /// <summary>Line in the file, from 1; 0 if unknown.</summary>
    public required int Line { get; init; }

    /// <summary>Column in the line, from 1; 0 if unknown.</summary>
    public required int Column { get; init; }

    /// <summary>The possible values in words: "20ms to 80ms" or "memory or disk".</summary>
    public string Span => Among.Count > 0 ? string.Join(" or ", Among) : $"{Low} to {High}";
}
