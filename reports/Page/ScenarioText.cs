using Aurigraph.Reports.Model;

namespace Aurigraph.Reports.Page;

/// <summary>Renders the resolved scenario for the page, with its top-level keys highlighted.</summary>
internal static class ScenarioText
{
    /// <summary>Longer scenarios are cut; the file next to the page is complete.</summary>
    public const int CharactersMax = 60_000;

    public static Box Of(string yaml)
    {
        bool isCut = yaml.Length > CharactersMax;
        string[] lines = (isCut ? yaml[..CharactersMax] : yaml).ReplaceLineEndings("\n").TrimEnd('\n').Split('\n');
        string Markup() => $"<pre tabindex=\"0\" aria-label=\"Scenario file\">{string.Concat(lines.Select(Highlighted))}</pre>\n";
        List<Block> blocks = [new Heading("Scenario, as resolved"), new Widget(Markup, new Listing(lines))];
        if (isCut)
            blocks.Add(Prose.Note("Only the beginning is shown; scenario.yaml is complete."));
        return new Box(blocks);
    }

    private static string Highlighted(string line)
    {
        int colon = line.IndexOf(':', StringComparison.Ordinal);
        bool isTopLevel = colon > 0 && char.IsAsciiLetter(line[0]) && line.AsSpan(0, colon).IndexOfAnyExcept(Word) < 0;
        return isTopLevel ? $"<b>{line[..colon]}</b>{Html.Escape(line[colon..])}\n" : $"{Html.Escape(line)}\n";
    }

    private static readonly System.Buffers.SearchValues<char> Word =
        System.Buffers.SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-");
}
