using Aurigraph.Conformance.Transcripts;

namespace Aurigraph.Conformance.Comparison;

/// <summary>Compares an answer with the expected one by meaning, not by text.</summary>
internal static class AnswerComparison
{
    private const string EmptyLog = "log is empty: ";

    /// <summary>Returns the differences as lines that start with <c>-</c> (expected) or <c>+</c> (actual). Empty if both mean the
    /// same.</summary>
    public static IReadOnlyList<string> Differences(Directive directive, Answer answer)
    {
        if (answer.IsBroken)
            return [.. answer.Lines.Select(line => $"+{line}")];
        if (answer.Level == Level.State)
            return LineDifferences.Between(StateLines(directive.Expected), StateLines(answer.Lines));
        if (answer.Level == Level.Messages)
            return MessageDifferences(directive.Expected, answer.Lines);
        if (directive.Command == "committed")
            return LineDifferences.Between([Committed(directive.Expected)], [Committed(answer.Lines)]);
        if (directive.Command == "vote")
            return LineDifferences.Between(ExpectedText.WithoutLog(directive.Expected), answer.Lines);
        return directive.Command is "simple" or "enter-joint" or "leave-joint"
            ? ConfigurationDifferences(directive, answer)
            : ErrorDifferences(directive, answer);
    }

    /// <summary>Compares only the index below a table of voters, not the drawing.</summary>
    private static string Committed(IReadOnlyList<string> lines) =>
        lines.Count == 0 ? "" : new string([.. lines[^1].Reverse().TakeWhile(c => char.IsAsciiDigit(c) || c == '∞').Reverse()]);

    /// <summary>Compares the configuration and the progress of its members. Errors match each other regardless of their text.</summary>
    private static IReadOnlyList<string> ConfigurationDifferences(Directive directive, Answer answer)
    {
        IReadOnlyList<string> expected = ExpectedText.WithoutLog(directive.Expected);
        bool isErrorExpected = expected.Count > 0 && !expected.Any(line => line.StartsWith("voters=", StringComparison.Ordinal));
        return isErrorExpected || answer.IsError
            ? ErrorDifferences(directive, answer, isErrorExpected)
            : LineDifferences.Between(StateLines(directive.Expected), StateLines(answer.Lines));
    }

    private static IReadOnlyList<string> ErrorDifferences(Directive directive, Answer answer) =>
        ErrorDifferences(directive, answer, ExpectedText.WithoutLog(directive.Expected).Count > 0);

    private static IReadOnlyList<string> ErrorDifferences(Directive directive, Answer answer, bool isErrorExpected)
    {
        if (isErrorExpected == answer.IsError)
            return [];
        return
        [
            .. (isErrorExpected ? ExpectedText.WithoutLog(directive.Expected) : ["(no error)"]).Select(line => $"-{line}"),
            .. (answer.IsError ? answer.Lines : ["(no error)"]).Select(line => $"+{line}"),
        ];
    }

    private static IReadOnlyList<string> StateLines(IReadOnlyList<string> lines) =>
        [.. ExpectedText.WithoutLog(lines).Select(line => ExtraFields.Without(line)).Select(EmptyLogByLastIndex)];

    /// <summary>Versions of the format differ in what they print before the last index of an empty log, which says it all.</summary>
    private static string EmptyLogByLastIndex(string line) =>
        line.StartsWith(EmptyLog, StringComparison.Ordinal) && line.LastIndexOf("last index=", StringComparison.Ordinal) is > 0 and var last
            ? EmptyLog + line[last..]
            : line;

    /// <summary>Compares messages separately for each sender and receiver, since the order between pairs depends on the test
    /// harness.</summary>
    private static IReadOnlyList<string> MessageDifferences(IReadOnlyList<string> expected, IReadOnlyList<string> actual)
    {
        ILookup<(string From, string To), string> expectedByEnds = ExpectedText.Messages(expected).ToLookup(ExpectedText.Ends);
        ILookup<(string From, string To), string> actualByEnds = ExpectedText.Messages(actual).ToLookup(ExpectedText.Ends);
        return
        [
            .. expectedByEnds.Select(group => group.Key).Union(actualByEnds.Select(group => group.Key))
                .OrderBy(ends => ends.From, StringComparer.Ordinal).ThenBy(ends => ends.To, StringComparer.Ordinal)
                .SelectMany(ends => LineDifferences.Between([.. expectedByEnds[ends]], [.. actualByEnds[ends]])),
        ];
    }
}
