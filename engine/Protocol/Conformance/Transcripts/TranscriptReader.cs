using Aurigraph.Units;

namespace Aurigraph.Conformance.Transcripts;

/// <summary>
/// Parses data-driven tests. Comments start with <c>#</c>. A directive consists of a line <c>command argument key=value key=(v1, v2)</c>,
/// which a trailing backslash continues, optional lines of input, a line <c>----</c>, and the answer up to the next blank line. An answer
/// that contains blank lines is enclosed in doubled separators. </summary>
public static class TranscriptReader
{
    internal const string Separator = "----";

    private const int LinesMax = 1_000_000;

    /// <summary>Most characters of a command with its input.</summary>
    private const int CommandMax = 100_000;

    /// <summary>Most values in the list of an argument. Answers draw each voter against all others.</summary>
    private const int ValuesMax = 1_000;

    /// <summary>Parses a transcript.</summary>
    /// <exception cref="TranscriptException">The format is invalid. The exception has the line.</exception>
    public static Transcript Read(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text.AsSpan().Count('\n') > LinesMax)
            throw new TranscriptException(LinesMax + 1, $"the transcript has more than {LinesMax} lines; split it into several files");
        string[] lines = text.Replace("\r\n", "\n", StringComparison.Ordinal).Split('\n');
        if (lines[^1].Length == 0)
            lines = lines[..^1];
        var directives = new List<Directive>();
        int next = 0;
        while (next < lines.Length)
        {
            if (string.IsNullOrWhiteSpace(lines[next]) || lines[next].StartsWith('#'))
                next++;
            else
                directives.Add(ReadDirective(lines, ref next));
        }

        return new Transcript(lines, directives);
    }

    /// <summary>Parses a further command in the input of a directive.</summary>
    internal static Directive ReadCommand(string line, Directive within)
    {
        List<Argument> words = Words(line, within.Line);
        return within with { Command = words[0].Key, Arguments = words[1..], Input = [] };
    }

    private static Directive ReadDirective(string[] lines, ref int next)
    {
        int start = next;
        List<string> parts = [lines[next++].Trim()];
        if (parts[0] == Separator)
            throw new TranscriptException(start + 1, "an answer without a command; write the command on the line above");
        while (parts[^1].EndsWith('\\') && next < lines.Length)
        {
            parts[^1] = parts[^1][..^1].TrimEnd();
            parts.Add(lines[next++].Trim());
        }
        string command = string.Join(' ', parts);
        var input = new List<string>();
        while (next < lines.Length && lines[next].TrimEnd() != Separator && !string.IsNullOrWhiteSpace(lines[next]))
            input.Add(lines[next++].TrimEnd());
        if (command.Length + input.Sum(l => l.Length) > CommandMax)
            throw new TranscriptException(start + 1, $"`{PrintableText.Short(command, 60)}` has more than {CommandMax} characters with its "
                + "input; check that the file is a transcript, or split the command");
        if (next >= lines.Length || lines[next].TrimEnd() != Separator)
            throw new TranscriptException(
                start + 1,
                $"`{PrintableText.Short(command, 120)}` has no answer; "
                + $"expected a line `{Separator}` after the command and its input, before the next blank line");
        next++;
        int answer = next;
        List<string> expected = ReadAnswer(lines, ref next);
        List<Argument> words = Words(command, start + 1);
        if (words.Count == 0)
            throw new TranscriptException(start + 1, "a backslash continues nothing; write the command before it");
        return new Directive
        {
            Line = start + 1,
            Command = words[0].Key,
            Arguments = words[1..],
            Input = input,
            Expected = expected,
            AnswerLine = answer + 1,
            EndLine = next + 1,
        };
    }

    private static List<string> ReadAnswer(string[] lines, ref int next)
    {
        var answer = new List<string>();
        if (next < lines.Length && lines[next].TrimEnd() == Separator)
        {
            int opened = next++;
            while (next + 1 < lines.Length && !(lines[next].TrimEnd() == Separator && lines[next + 1].TrimEnd() == Separator))
                answer.Add(lines[next++].TrimEnd());
            if (next + 1 >= lines.Length)
                throw new TranscriptException(opened + 1, $"an answer starts with a doubled `{Separator}`, but does not close with one");
            next += 2;
            return answer;
        }

        while (next < lines.Length && !string.IsNullOrWhiteSpace(lines[next]))
            answer.Add(lines[next++].TrimEnd());
        return answer;
    }

    private static List<Argument> Words(string text, int line)
    {
        var words = new List<Argument>();
        int next = 0;
        while (next < text.Length)
        {
            if (char.IsWhiteSpace(text[next]))
            {
                next++;
                continue;
            }

            int start = next;
            while (next < text.Length && !char.IsWhiteSpace(text[next]) && text[next] != '=')
                next++;
            string key = text[start..next];
            if (key.Length == 0)
                throw new TranscriptException(line, $"an argument has no name before its `=`: {text[start..]}");
            words.Add(next < text.Length && text[next] == '='
                ? new Argument(key, ReadValues(text, ref next, line))
                : new Argument(key, []));
        }

        return words;
    }

    private static IReadOnlyList<string> ReadValues(string text, ref int next, int line)
    {
        int start = ++next;
        if (next < text.Length && text[next] == '(')
        {
            int close = text.IndexOf(')', next);
            if (close < 0)
                throw new TranscriptException(line, $"a list opens with `(` and does not close: {text[start..]}");
            string inner = text[(next + 1)..close];
            if (inner.AsSpan().Count(',') >= ValuesMax)
                throw new TranscriptException(line, $"a list has more than {ValuesMax} values; shorten it");
            next = close + 1;
            return string.IsNullOrWhiteSpace(inner) ? [] : [.. inner.Split(',').Select(value => value.Trim())];
        }

        while (next < text.Length && !char.IsWhiteSpace(text[next]))
            next++;
        return [text[start..next]];
    }
}
