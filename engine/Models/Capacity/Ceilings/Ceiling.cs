namespace Aurigraph.Capacity.Ceilings;

/// <summary>The highest throughput that one resource allows when all others are plentiful, from closed forms.</summary>
public sealed record Ceiling
{
    /// <summary>Name of the resource, one of <see cref="Resources.All"/>.</summary>
    public required string Resource { get; init; }

    /// <summary>The container, host or role where the resource is scarcest.</summary>
    public required string Where { get; init; }

    /// <summary>Transactions per second of the whole network; 0 when nothing can run.</summary>
    public required double Tps { get; init; }

    /// <summary>The calculation in one line, with its numbers.</summary>
    public required string Formula { get; init; }

    /// <summary>Name of the law that it follows, as in tests/Laws/README.md.</summary>
    public required string Law { get; init; }

    /// <summary>Scenario keys that raise the ceiling.</summary>
    public required IReadOnlyList<string> Keys { get; init; }

    /// <summary>Whether the ceiling limits commits. If false, business and slim nodes fall behind the committed stream above it while
    /// commits continue.</summary>
    public bool BoundsCommits { get; init; } = true;
}
