using System.Globalization;
using System.Text;
using Aurigraph.Units;

namespace Aurigraph.Checkers.Linearizability.Histories.Notation;

/// <summary>Reads values in extensible data notation (EDN) or JSON, one after the other.</summary>
/// <remarks>
/// <para>Tags, comments and discarded values are skipped, and commas are white space (github.com/edn-format/edn). A list is read as a
/// vector.</para>
/// <para>JSON (RFC 8259) differs in two points: a colon follows each key of a map, and <c>null</c> is nil.</para>
/// </remarks>
/// <param name="source">The text.</param>
/// <param name="start">The offset of the first character to read.</param>
/// <param name="end">The offset after the last one.</param>
internal sealed class EdnReader(SourceText source, int start, int end)
{
    private const int DepthMax = 100;
    private const int ValuesMax = 1_000_000;
    private const string Delimiters = "{}[]()\";,";

    private readonly string _text = source.Text;

    // The keywords read so far. A history repeats a few of them in every event.
    private readonly HashSet<string> _keywords = new(StringComparer.Ordinal);

    // The offset of the next character.
    private int _at = start;

    // The values read so far within the outermost one.
    private int _values;

    /// <summary>The offset of the next value, or the end of the text.</summary>
    /// <exception cref="HistoryFormatException">A value to be discarded is invalid.</exception>
    public int NextStart()
    {
        _values = 0;
        SkipSpace(0);
        return _at;
    }

    /// <summary>Steps into the vector or list that comes next.</summary>
    /// <returns>The bracket that closes it, or null if something else comes.</returns>
    public char? Open()
    {
        char? closing = NextStart() == end ? null : _text[_at] switch { '[' => ']', '(' => ')', _ => null };
        if (closing is not null)
            _at++;
        return closing;
    }

    /// <summary>Steps over a closing bracket. Returns false if something else comes.</summary>
    public bool Close(char closing)
    {
        if (NextStart() == end || _text[_at] != closing)
            return false;
        _at++;
        return true;
    }

    /// <summary>Reads the next value. Returns null at the end of the text.</summary>
    /// <exception cref="HistoryFormatException">The text is not a value, or ends within one.</exception>
    public EdnValue? Next() => NextStart() == end ? null : Value(0);

    private EdnValue Value(int depth)
    {
        EnsureShallow(depth);
        if (++_values > ValuesMax)
        {
            throw new HistoryFormatException(
                _at, $"an event has more than {NumberFormat.Count(ValuesMax)} values; record a history with smaller collections");
        }
        return _text[_at] switch
        {
            '{' => Items(EdnKind.Map, 1, '}', depth),
            '[' => Items(EdnKind.Vector, 1, ']', depth),
            '(' => Items(EdnKind.Vector, 1, ')', depth),
            '"' => String(),
            '#' => Dispatched(depth),
            '}' or ']' or ')' => throw new HistoryFormatException(_at, $"found `{_text[_at]}`, which closes nothing; remove it"),
            _ => Atom(),
        };
    }

    // Reads a set, or a value after its tag.
    private EdnValue Dispatched(int depth)
    {
        int first = _at;
        if (_at + 1 < end && _text[_at + 1] == '{')
            return Items(EdnKind.Set, 2, '}', depth);
        while (_at < end && !char.IsWhiteSpace(_text[_at]) && !Delimiters.Contains(_text[_at], StringComparison.Ordinal))
            _at++;
        SkipSpace(depth);
        EdnValue tagged = _at < end ? Value(depth + 1) : throw CutOff("tag", first);
        return new EdnValue(tagged.Kind, tagged.Text, tagged.Items, first, _at);
    }

    private EdnValue Items(EdnKind kind, int opening, char closing, int depth)
    {
        int first = _at;
        var items = new List<EdnValue>();
        _at += opening;
        while (true)
        {
            SkipSpace(depth);
            if (_at == end)
                throw CutOff(kind.ToString().ToLowerInvariant(), first);
            if (_text[_at] == closing)
                break;
            items.Add(Value(depth + 1));
            if (kind == EdnKind.Map && items.Count % 2 == 1)
                SkipColon(items[^1], depth);
        }
        if (kind == EdnKind.Map && items.Count % 2 == 1)
            throw new HistoryFormatException(items[^1].Start, $"{items[^1].Brief} has no value; add it");
        return new EdnValue(kind, "", items, first, ++_at);
    }

    // In EDN, a colon that belongs to a keyword has white space before it and none after it.
    private void SkipColon(EdnValue key, int depth)
    {
        if (key.Kind != EdnKind.Text)
            return;
        SkipSpace(depth);
        if (_at < end && _text[_at] == ':' && (_at == key.End || _at + 1 == end || char.IsWhiteSpace(_text[_at + 1])))
            _at++;
    }

    private EdnValue Atom()
    {
        int first = _at++;

        // A character such as \( may be a delimiter.
        if (_text[first] == '\\' && _at < end)
            _at++;
        while (_at < end && !char.IsWhiteSpace(_text[_at]) && !Delimiters.Contains(_text[_at], StringComparison.Ordinal))
            _at++;
        ReadOnlySpan<char> written = _text.AsSpan(first, _at - first);
        if (written[0] != ':')
            return new EdnValue(EdnKind.Atom, written is "null" ? "nil" : NumberOf(written).ToString(), [], first, _at);
        if (!_keywords.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(written, out string? keyword))
            _keywords.Add(keyword = written.ToString());
        return new EdnValue(EdnKind.Keyword, keyword, [], first, _at);
    }

    // Removes what does not change a whole number: its plus sign, and the N of arbitrary precision.
    private static ReadOnlySpan<char> NumberOf(ReadOnlySpan<char> written)
    {
        ReadOnlySpan<char> number = written[0] == '+' ? written[1..] : written;
        number = number.EndsWith("N") ? number[..^1] : number;
        return number.Length > 0 && !number.TrimStart('-').ContainsAnyExceptInRange('0', '9') ? number : written;
    }

    private EdnValue String()
    {
        int first = _at;
        var text = new StringBuilder();
        for (_at++; _at < end; _at++)
        {
            if (_text[_at] == '"')
                return new EdnValue(EdnKind.Text, text.ToString(), [], first, ++_at);
            text.Append(_text[_at] == '\\' ? Escaped() : _text[_at]);
        }
        throw CutOff("string", first);
    }

    // Returns the character that an escape stands for, and leaves the position on the last character of the escape.
    private char Escaped()
    {
        int first = _at;
        char kind = ++_at < end ? _text[_at] : ' ';
        if (kind == 'u' && _at + 4 < end
            && ushort.TryParse(_text.AsSpan(_at + 1, 4), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out ushort code))
        {
            _at += 4;
            return (char)code;
        }
        return kind switch
        {
            '"' or '\\' or '/' => kind,
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'b' => '\b',
            'f' => '\f',
            _ => throw new HistoryFormatException(
                first, "a string has an escape other than \\\" \\\\ \\/ \\n \\r \\t \\b \\f and \\uXXXX; write the character itself"),
        };
    }

    // Skips white space, comments, and values that are discarded with #_.
    private void SkipSpace(int depth)
    {
        while (_at < end)
        {
            if (_text[_at] == ';')
            {
                int line = _text.IndexOf('\n', _at, end - _at);
                _at = line < 0 ? end : line;
            }
            else if (_text[_at] == '#' && _at + 1 < end && _text[_at + 1] == '_')
            {
                int first = _at;
                EnsureShallow(depth);
                _at += 2;
                SkipSpace(depth + 1);
                if (_at == end)
                    throw CutOff("discarded value", first);
                Value(depth + 1);
            }
            else if (_text[_at] == ',' || char.IsWhiteSpace(_text[_at]))
            {
                _at++;
            }
            else
            {
                return;
            }
        }
    }

    private void EnsureShallow(int depth)
    {
        if (depth > DepthMax)
            throw new HistoryFormatException(_at, $"values are nested more than {DepthMax} deep, which is the limit; check the brackets");
    }

    private HistoryFormatException CutOff(string what, int first) =>
        new(end, $"the text ends in the {what} that starts in {source.PlaceOf(first)}; the history is cut off: complete or remove it");
}
