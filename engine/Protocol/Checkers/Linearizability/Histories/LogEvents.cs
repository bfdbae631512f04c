using System.Text.RegularExpressions;
using Aurigraph.Checkers.Linearizability.Histories.Notation;

namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Reads the events of a history from lines such as <c>0 :invoke :write 3</c>, alone or in a log of Jepsen.</summary>
/// <remarks>
/// <para>Time, level and thread of a log entry may come in any order, with or without brackets. After them comes the logger
/// <c>jepsen.util</c>. Entries of other loggers are ignored, with the lines that continue them, and so are the events of processes that
/// are named by a keyword, such as <c>:nemesis</c>.</para>
/// <para>After the value of a failure or an unknown outcome, the reason may follow, or stand in its place.</para>
/// </remarks>
internal sealed class LogEvents(SourceText source, HistoryErrors errors)
{
    private const string Expected = "expected `PROCESS :invoke|:ok|:fail|:info :FUNCTION VALUE`; correct or remove the line";

    // Before the level, an entry has only times, and threads in brackets.
    private static readonly Regex Entry = new(
        @"\A(\s|\[[^\]\n]*\]|[0-9][0-9.,:TZ+/-]*(\{\w+\})?)*\[?(TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture);

    private static readonly Regex Logger = new(
        @"[\s\]]jepsen\.util(:|\s+-)?\s+", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture);

    private static readonly Regex Alone = new(
        @"\A([0-9]+|:[\w-]+)\s+:(invoke|ok|fail|info)\s", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture);

    // Other messages of the logger are prose.
    private static readonly Regex Event = new(@"\A([0-9]|\S+\s+:\w)", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture);

    private readonly List<HistoryEvent> _events = [];

    /// <summary>Whether a line, from 1, is an entry of a log or an event alone.</summary>
    public static bool IsEntry(SourceText source, int line)
    {
        ReadOnlySpan<char> text = TextOf(source, line);
        return Entry.IsMatch(text) || Alone.IsMatch(text);
    }

    /// <summary>Reads the whole text.</summary>
    /// <exception cref="HistoryFormatException">Events in another form follow.</exception>
    public IReadOnlyList<HistoryEvent> Read()
    {
        bool isAfterEvent = false;
        for (int line = 1; line <= source.LineCount; line++)
        {
            (int start, int end) = source.LineAt(line);
            if (start == end)
                continue;
            if (IsEntry(source, line))
                isAfterEvent = ReadEntry(start, end);
            else if (isAfterEvent && source.Text[start] is '{' or '[' or '(' or '#')
                throw new HistoryFormatException(start, "events in maps follow lines of a log; put the two forms into separate files");
            else if (isAfterEvent)
                errors.Add(start, $"the line is no entry of the log; {Expected}");
        }
        return _events;
    }

    // Returns false if the entry is not about an operation.
    private bool ReadEntry(int start, int end)
    {
        ReadOnlySpan<char> text = source.Text.AsSpan(start, end - start);
        int message = start;
        if (!Alone.IsMatch(text))
        {
            Regex.ValueMatchEnumerator logger = Logger.EnumerateMatches(text);
            if (!logger.MoveNext())
                return false;
            message += logger.Current.Index + logger.Current.Length;
        }
        if (!Event.IsMatch(source.Text.AsSpan(message, end - message)))
            return false;
        var reader = new EdnReader(source, message, end);
        if (reader.Next() is not { Kind: not EdnKind.Keyword } process)
            return false;
        ReadEvent(process, reader, (start, end));
        return true;
    }

    private void ReadEvent(EdnValue process, EdnReader reader, (int Start, int End) line)
    {
        EdnValue type = reader.Next() ?? EdnValue.NilAt(line.End);
        if (!char.IsAsciiDigit(process.Text.FirstOrDefault()))
            errors.Add(process.Start, $"`{process.Brief}` is not the number of a process; {Expected}");
        else if (HistoryEvent.TypeOf(type.Name) is not { } known)
            errors.Add(type.Start, $"`{type.Brief}` is no event type; {Expected}");
        else if (reader.Next() is not { Kind: EdnKind.Keyword } function)
            errors.Add(type.End, $"a function must follow the event type; {Expected}");
        else if (reader.Next() is not { } value)
            errors.Add(function.End, $"a value must follow the function; {Expected}");
        else if (known == EventType.Invoke && reader.NextStart() < line.End)
            errors.Add(reader.NextStart(), $"more follows the value; {Expected}");
        else
            _events.Add(new HistoryEvent(_events.Count + 1, process.Text, known, function.Name!, null, value, line.Start, line.End));
    }

    private static ReadOnlySpan<char> TextOf(SourceText source, int line)
    {
        (int start, int end) = source.LineAt(line);
        return source.Text.AsSpan(start, end - start);
    }
}
