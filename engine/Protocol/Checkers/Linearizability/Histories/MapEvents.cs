using Aurigraph.Checkers.Linearizability.Histories.Notation;

namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Reads the events of a history in EDN or JSON: a map for each event, in one vector or one after the other.</summary>
/// <remarks>Ignores further entries of a map, and the events of processes that are named by a keyword, such as
/// <c>:nemesis</c>.</remarks>
internal sealed class MapEvents(SourceText source, HistoryErrors errors)
{
    private const string Expected = "expected `:process N, :type :invoke|:ok|:fail|:info, :f :FUNCTION, :value VALUE`";

    private readonly List<HistoryEvent> _events = [];

    // The kind of the keys in the first event: keywords in EDN, strings in JSON. Null before the first event.
    private EdnKind? _notation;

    /// <summary>Reads the whole text.</summary>
    /// <exception cref="HistoryFormatException">The text cannot be read to its end.</exception>
    public IReadOnlyList<HistoryEvent> Read()
    {
        var reader = new EdnReader(source, 0, source.Text.Length);
        int opened = reader.NextStart();
        char? closing = reader.Open();
        while (closing is not { } bracket || !reader.Close(bracket))
        {
            EnsureSameForm(reader.NextStart());
            if (reader.Next() is { } value)
                Add(value);
            else if (closing is null)
                return _events;
            else
                throw new HistoryFormatException(
                    source.Text.Length,
                    $"the text ends in the vector that starts in {source.PlaceOf(opened)}; the history is cut off: complete it");
        }
        int rest = reader.NextStart();
        EnsureSameForm(rest);
        return rest == source.Text.Length ? _events
            : throw new HistoryFormatException(rest, "the history ended before this; put one history into a file");
    }

    private void Add(EdnValue map)
    {
        if (map["type"] is not { } type)
        {
            throw new HistoryFormatException(
                map.Start, _notation is null ? $"this is no event of a history; known forms are {HistoryForms.Known}"
                    : $"this is no event of a history; {Expected}");
        }
        EdnKind notation = map.Items[0].Kind;
        if (notation != (_notation ??= notation))
            throw new HistoryFormatException(map.Start, "the history mixes EDN and JSON; put the two forms into separate files");
        if (map["process"] is { Kind: EdnKind.Keyword } or { Text: "nemesis" or ":nemesis" })
            return;
        if (ProcessOf(map["process"]) is not { } process)
            errors.Add(map.Start, $"{Shown(map, "process")}; {Expected}");
        else if (HistoryEvent.TypeOf(type.Name) is not { } known)
            errors.Add(type.Start, $"{Shown(map, "type")}; {Expected}");
        else if (map["f"]?.Name is not { } function)
            errors.Add(map.Start, $"{Shown(map, "f")}; {Expected}");
        else if (map["k"] is { } brief && map["key"] is null)
            throw new HistoryFormatException(brief.Start, "the entry :k is not read; call it :key if it names the object, or remove it");
        else if (Repeated(map) is { } key)
            errors.Add(key.Start, $"{key.Brief} occurs twice; remove one of them");
        else
            Add(map, process, known, function, map["value"] ?? EdnValue.NilAt(map.Start));
    }

    private void Add(EdnValue map, string process, EventType type, string function, EdnValue value)
    {
        // Jepsen's checker takes a read that completed with nil as one whose value was not recorded.
        bool isUnknown = type == EventType.Ok && function == "read" && (value.IsNil || value.Items is [_, { IsNil: true }]
            || (value.Items.Count == 4 && value["key"] is not null && value["value"] is { IsNil: true }));
        EdnValue? key = map["key"] is { IsNil: false } named ? named : null;
        _events.Add(new HistoryEvent(_events.Count + 1, process, isUnknown ? EventType.Info : type, function, key, value, map.Start,
            map.End));
    }

    private void EnsureSameForm(int offset)
    {
        bool isMap = offset == source.Text.Length || source.Text[offset] is '{' or '#';
        if (!isMap && LogEvents.IsEntry(source, source.PlaceOf(offset).Line))
            throw new HistoryFormatException(offset, "a line of a log follows events in maps; put the two forms into separate files");
    }

    // The first key that occurs a second time.
    private static EdnValue? Repeated(EdnValue map)
    {
        HashSet<string> names = new(map.Items.Count / 2, StringComparer.Ordinal);
        for (int i = 0; i < map.Items.Count; i += 2)
        {
            if (map.Items[i].Name is { } name && !names.Add(name))
                return map.Items[i];
        }
        return null;
    }

    private static string? ProcessOf(EdnValue? value) => value switch
    {
        { Kind: EdnKind.Text } => value.Text,
        { Kind: EdnKind.Atom } when char.IsAsciiDigit(value.Text[0]) => value.Text,
        _ => null,
    };

    private static string Shown(EdnValue map, string name) => map[name] is { } value ? $":{name} is {value.Brief}" : $":{name} is missing";
}
