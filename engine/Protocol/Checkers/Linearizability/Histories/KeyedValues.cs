using Aurigraph.Checkers.Linearizability.Histories.Notation;

namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Finds the key of operations that have it in their value, as Jepsen writes operations on independent objects:
/// <c>[KEY VALUE]</c>, <c>{:key KEY :value VALUE}</c>, and for a compare-and-set also <c>[KEY EXPECTED NEW]</c>.</summary>
internal static class KeyedValues
{
    private const string Forms = "write each value as `[KEY VALUE]`, and that of a `cas` as `[KEY [EXPECTED NEW]]` or `[KEY EXPECTED NEW]`";

    /// <summary>Moves the keys out of the values, if the history has them there.</summary>
    /// <exception cref="HistoryFormatException">Only some operations have a key, or the history can be read in two ways.</exception>
    public static IReadOnlyList<RecordedCall> Split(IReadOnlyList<RecordedCall> calls, KeyPlace place, SourceText source)
    {
        if (place == KeyPlace.None || (place == KeyPlace.Found && !HaveKeys(calls, source)))
            return calls;
        return [.. calls.Select(call => Split(call) ?? throw new HistoryFormatException(call.Invocation.Start,
            $"`{call.Invocation}` has no key of its own in its value; {Forms}, or leave out --keys"))];
    }

    private static bool HaveKeys(IReadOnlyList<RecordedCall> calls, SourceText source)
    {
        // Beside the entry `:key`, a value has a key only if it repeats that one.
        if (calls.Any(c => c.Invocation.Key is not null))
            return calls.All(c => Split(c) is not null) && calls.Any(c => ShowsKey(c.Invocation));
        if (calls.FirstOrDefault(c => ShowsKey(c.Invocation))?.Invocation is { } shown)
        {
            if (calls.FirstOrDefault(c => Split(c) is null)?.Invocation is not { } odd)
                return true;
            throw new HistoryFormatException(odd.Start, $"`{odd}` has no key, but `{shown}` in {source.PlaceOf(shown.Start)} " +
                $"seems to have one; {Forms}, or pass --keys none if the values have no keys");
        }
        RefuseMaps(calls);
        if (calls.All(c => HasPlainKey(c.Invocation)))
            return true;
        if (calls.All(c => IsRead(c.Invocation)) || !calls.All(c => IsRead(c.Invocation) || HasPlainKey(c.Invocation)))
            return false;
        if (calls.FirstOrDefault(HasBareKey)?.Invocation is { } read)
            throw new HistoryFormatException(read.Start, $"`{read}` seems to have only a key for its value; {Forms}, or pass --keys none");
        return calls.All(c => Split(c) is not null) && ReadsHaveKeys(calls);
    }

    /// <summary>Decides for a history in which all changes are pairs, and reads are invoked without one.</summary>
    private static bool ReadsHaveKeys(IReadOnlyList<RecordedCall> calls)
    {
        HistoryEvent[] changes = [.. calls.Select(c => c.Invocation).Where(e => !IsRead(e))];
        HistoryEvent[] answers = [.. calls.Select(c => c.Completion).OfType<HistoryEvent>()
            .Where(e => e.Type == EventType.Ok && IsRead(e) && HasPlainKey(e))];
        // A text cannot be a pair, and a collection of pairs cannot begin with something else.
        if (changes[0].Function is not ("write" or "cas"))
            return answers.Length > 0 || changes.Any(e => e.Function == "put");
        HistoryEvent[] pairs = [.. changes, .. answers];
        if (answers.Length == 0 || pairs.DistinctBy(e => $"{Keyed(e)!.Key}").Count() == 1)
            return false;
        throw new HistoryFormatException(changes[0].Start, $"`{changes[0]}` can be a key with its value, or a pair in a single register, " +
            "because reads are invoked without a key; pass --keys values or --keys none");
    }

    // Writes of {:x 1} and {:y 2} may mean two registers, or one that holds maps.
    private static void RefuseMaps(IReadOnlyList<RecordedCall> calls)
    {
        HistoryEvent[] writes = [.. calls.Select(c => c.Invocation).Where(e => e.Function == "write")];
        if (writes.All(e => e.Value is { Kind: EdnKind.Map, Items.Count: 2 }) && writes.DistinctBy(e => $"{e.Value.Items[0]}").Count() > 1)
        {
            throw new HistoryFormatException(writes[0].Start,
                $"`{writes[0]}` can be a key with its value, or a map in a single register; {Forms}, or pass --keys none");
        }
    }

    /// <summary>Whether an invocation makes sense only with a key.</summary>
    private static bool ShowsKey(HistoryEvent one) => Keyed(one) is { Key.IsNil: false } keyed
        && (IsRead(one) ? keyed.Value.IsNil : one.Function == "cas" && (one.Value.Items.Count == 3 || HasPlainKey(one)));

    // A vector in the first place is more often a step of a transaction, or the pair that a compare-and-set expects.
    private static bool HasPlainKey(HistoryEvent one) => Keyed(one) is { Key: { Kind: not EdnKind.Vector, IsNil: false } };

    // Such as `read :x` with the answer 3. Some histories have the answer in the invocation instead.
    private static bool HasBareKey(RecordedCall call) => IsRead(call.Invocation) && !call.Invocation.Value.IsNil && Split(call) is null
        && $"{call.Invocation.Value}" != $"{call.Completion?.Value}";

    private static bool IsRead(HistoryEvent one) => one.Function is "read" or "get";

    /// <summary>The operation with its key; null if its value has none.</summary>
    private static RecordedCall? Split(RecordedCall call)
    {
        (HistoryEvent invoked, HistoryEvent? ended) = call;
        if (Keyed(invoked) is { } keyed)
            return new RecordedCall(keyed, ended is null ? null : Completed(ended, keyed.Key!));
        if (!IsRead(invoked))
            return null;
        // A read that returned nothing says nothing about any key.
        if (ended is not { Type: EventType.Ok })
            return call;
        return Keyed(ended) is { } answer && (invoked.Value.IsNil || $"{invoked.Value}" == $"{answer.Key}")
            ? new RecordedCall(invoked with { Key = answer.Key }, answer) : null;
    }

    // A failure may have a reason in place of key and value.
    private static HistoryEvent Completed(HistoryEvent ended, EdnValue key) =>
        Keyed(ended) is { } keyed && (ended.Type == EventType.Ok || $"{keyed.Key}" == $"{key}")
            ? keyed : ended with { Key = ended.Key ?? key };

    /// <summary>The event with the key taken out of its value; null if the value has none, or another one than the event.</summary>
    private static HistoryEvent? Keyed(HistoryEvent one)
    {
        bool isCas = one.Function == "cas";
        (EdnValue? key, EdnValue? value) = one.Value switch
        {
            { Kind: EdnKind.Vector, Items: [var first, var second] } => (first, second),
            { Kind: EdnKind.Vector, Items: [var first, var expected, var next] } when isCas =>
                (first, new EdnValue(EdnKind.Vector, "", [expected, next], expected.Start, next.End)),
            { Kind: EdnKind.Map, Items.Count: 4 } map => (map["key"], map["value"]),
            _ => ((EdnValue?)null, (EdnValue?)null),
        };
        // The value of a compare-and-set is a pair without a key, too.
        if (key is null || value is null || (isCas && value is not { Kind: EdnKind.Vector, Items.Count: 2 }))
            return null;
        return one.Key is null || $"{one.Key}" == $"{key}" ? one with { Key = key, Value = value } : null;
    }
}
