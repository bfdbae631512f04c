using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Machines;

/// <summary>What was left out or assumed when one list was read. Each topic makes one remark, however many rows it has.</summary>
internal sealed class ListNotes
{
    private const int ExamplesMax = 4;

    private readonly OrderedDictionary<string, List<string>> _topics = new(StringComparer.Ordinal);
    private readonly List<TableError> _unread = [];

    /// <summary>Begins with the errors of the rows that the table itself left out.</summary>
    public ListNotes(IEnumerable<TableError> leftOut)
    {
        foreach (TableError error in leftOut)
            LeaveOut(error);
    }

    /// <summary>The errors of the rows that were left out because they could not be read.</summary>
    public IReadOnlyList<TableError> Unread => _unread;

    /// <summary>One clause for each topic.</summary>
    public IEnumerable<string> Remarks => _topics.Select(topic =>
        PrintableText.Of(topic.Value.Count == 0 ? topic.Key : $"{topic.Key}: {Some(Varied(topic.Value), ExamplesMax, "; ")}"));

    /// <summary>The first of some texts, and the number of the others.</summary>
    public static string Some(IReadOnlyList<string> texts, int most, string separator = ", ") => string.Join(separator, texts.Take(most))
        + (texts.Count > most ? FormattableString.Invariant($"{separator}and {texts.Count - most:N0} more") : "");

    /// <summary>Adds a topic, or one more example of it.</summary>
    public void Add(string topic, string? example = null)
    {
        _topics.TryAdd(topic, []);
        if (example is not null)
            _topics[topic].Add(example);
    }

    /// <summary>Notes that a row is left out because of an error.</summary>
    public void LeaveOut(TableError error)
    {
        _unread.Add(error);
        Add("rows that could not be read are left out", $"line {error.Line}, {error.Message}");
    }

    /// <summary>Examples that differ only in their numbers come last, so that a rare cause is not hidden by a frequent one.</summary>
    private static string[] Varied(List<string> examples) =>
    [
        .. examples.Distinct().GroupBy(example => string.Concat(example.Where(char.IsLetter)), StringComparer.Ordinal)
            .SelectMany(alike => alike.Index()).OrderBy(example => example.Index).Select(example => example.Item),
    ];
}
