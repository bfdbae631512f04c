namespace Aurigraph.Reports.Model;

/// <summary>Key figures, which a page shows side by side in large type.</summary>
/// <param name="Items">The figures.</param>
/// <param name="IsFirst">Whether they open the page, and so are the largest.</param>
internal sealed record Tiles(IEnumerable<Tile> Items, bool IsFirst) : Block
{
    /// <summary>The same in words.</summary>
    public Facts AsFacts() => new(Items.Select(tile => new Fact(tile.Name, $"{tile.Value} {tile.Unit}".TrimEnd() + $"; {tile.Beneath}")
    {
        Details = [.. tile.Limits.Select(limit => $"{limit.Verdict}: {limit.Text}")],
    }));
}

/// <summary>A key figure.</summary>
/// <param name="Name">What it measures.</param>
/// <param name="Value">The number.</param>
/// <param name="Unit">What follows the number; may be empty.</param>
/// <param name="Beneath">A remark.</param>
internal sealed record Tile(string Name, string Value, string Unit, string Beneath)
{
    /// <summary>The thresholds on it.</summary>
    public IReadOnlyList<TileLimit> Limits { get; init; } = [];
}

/// <summary>A threshold on a key figure.</summary>
/// <param name="Verdict">"holds", "fails" or "undecided".</param>
/// <param name="Text">The limit with its sign.</param>
/// <param name="IsMuted">Whether the verdict means too little to have a colour.</param>
internal sealed record TileLimit(string Verdict, string Text, bool IsMuted);
