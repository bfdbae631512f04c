namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>The text of a history. Finds the place of a character.</summary>
internal sealed class SourceText
{
    // The offset of the first character of each line.
    private readonly List<int> _lines = [0];

    /// <summary>Finds the lines of a text. They end with LF or CRLF.</summary>
    public SourceText(string text)
    {
        Text = text;
        for (int i = text.IndexOf('\n', StringComparison.Ordinal); i >= 0; i = text.IndexOf('\n', i + 1))
            _lines.Add(i + 1);
    }

    /// <summary>The whole text.</summary>
    public string Text { get; }

    /// <summary>The number of lines.</summary>
    public int LineCount => _lines.Count;

    /// <summary>The place of the character at an offset.</summary>
    public TextPlace PlaceOf(int offset)
    {
        int found = _lines.BinarySearch(offset);
        int line = found < 0 ? ~found : found + 1;
        return new TextPlace(line, offset - _lines[line - 1] + 1);
    }

    /// <summary>The offsets of a line, from 1, without white space around it. The end is exclusive.</summary>
    public (int Start, int End) LineAt(int line)
    {
        int start = _lines[line - 1];
        int end = line < _lines.Count ? _lines[line] : Text.Length;
        while (start < end && char.IsWhiteSpace(Text[start]))
            start++;
        while (start < end && char.IsWhiteSpace(Text[end - 1]))
            end--;
        return (start, end);
    }

    /// <summary>A part of the text on one line: line breaks and the white space around them become blanks.</summary>
    public string Between(int start, int end) =>
        string.Join(' ', Text[start..end].Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
}
