using Aurigraph.Checkers.Linearizability.Histories.Notation;
using Aurigraph.Checkers.Linearizability.Histories.Vocabularies;
using Aurigraph.Units;

namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Reads a history from text. Its content tells the form and the model.</summary>
public static class HistoryReader
{
    /// <summary>The maximum number of errors reported for one text. The others are only counted.</summary>
    public const int ErrorsMax = 20;

    /// <summary>Most lines of a text. A file of the largest size has fewer, unless they are nearly empty.</summary>
    private const int LinesMax = 20_000_000;

    private const string Nothing = "there is no operation in it";

    /// <summary>Reads a text to its end, so that all errors are reported together.</summary>
    /// <param name="text">The text. Lines end with LF or CRLF.</param>
    /// <param name="choice">What the user says about the model; null to find it from the operations.</param>
    public static HistoryReading Read(string text, ModelChoice? choice = null)
    {
        if (text.AsSpan().Count('\n') > LinesMax)
        {
            return new HistoryReading(null, [new HistoryError(null,
                $"there are more than {NumberFormat.Count(LinesMax)} lines; remove the empty ones, or write each event on one line")], 1);
        }
        var source = new SourceText(text.TrimStart('\uFEFF'));
        var errors = new HistoryErrors(source);
        try
        {
            IReadOnlyList<HistoryEvent> events = EventsOf(source, errors);
            if (events.Count == 0 && errors.Count == 0)
                return new HistoryReading(null, [new HistoryError(null, $"{Nothing}; known forms are {HistoryForms.Known}")], 1);
            RecordedHistory? history = HistoryOf(events, source, choice ?? ModelChoice.Found, errors);
            return new HistoryReading(errors.Count == 0 ? history : null, errors.Errors, errors.Count);
        }
        catch (HistoryFormatException problem)
        {
            errors.Add(problem.Offset, problem.Message);
            return new HistoryReading(null, errors.Errors, errors.Count);
        }
    }

    // The first line that fits a form decides.
    private static IReadOnlyList<HistoryEvent> EventsOf(SourceText source, HistoryErrors errors)
    {
        int? unknown = null;
        for (int line = 1; line <= source.LineCount; line++)
        {
            (int start, int end) = source.LineAt(line);
            if (start == end || source.Text[start] == ';')
                continue;
            if (LogEvents.IsEntry(source, line))
                return new LogEvents(source, errors).Read();
            if (unknown is null && source.Text[start] is '{' or '[' or '(' or '#')
                return new MapEvents(source, errors).Read();
            unknown ??= start;
        }
        return unknown is null ? []
            : throw new HistoryFormatException(unknown.Value, $"this is no history in a known form; known forms are {HistoryForms.Known}");
    }

    private static RecordedHistory? HistoryOf(
        IReadOnlyList<HistoryEvent> events, SourceText source, ModelChoice choice, HistoryErrors errors)
    {
        Vocabulary vocabulary = choice.Name is { } name ? Vocabulary.All.First(v => v.Model == name) : Vocabulary.Of(events);
        if (choice.Initial is { } initial && !vocabulary.CanHold(initial))
            errors.Add(0, $"the model {vocabulary.Model} cannot start with {initial}; leave out --initial");
        foreach (HistoryEvent one in events.Where(e => !vocabulary.Functions.Contains(e.Function)).DistinctBy(e => e.Function))
        {
            errors.Add(
                one.Start,
                $"the model {vocabulary.Model} has no operation `{one.Function}`; it has {NearestName.List(vocabulary.Functions)}. " +
                $"Other models are {string.Join(", ", Vocabulary.All.Except([vocabulary]))}");
        }
        if (errors.Count > 0 && events.Any(e => !vocabulary.Functions.Contains(e.Function)))
            return null;
        IReadOnlyList<RecordedCall> calls = KeyedValues.Split(EventPairing.Pair(events, source, errors), choice.Keys, source);
        KeyChecks.Run(calls, source, errors);
        return vocabulary.Read(calls, new RecordedEvents(source, events), choice.Initial, errors);
    }
}
