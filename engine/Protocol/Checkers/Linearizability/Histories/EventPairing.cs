namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Combines events into operations: a completion belongs to the last invocation of the same process.</summary>
/// <remarks>After an <see cref="EventType.Info"/> event the process may invoke again. The operation that it abandoned never
/// returns.</remarks>
internal static class EventPairing
{
    /// <summary>Returns the operations in order of invocation, and reports events without a partner.</summary>
    public static IReadOnlyList<RecordedCall> Pair(IReadOnlyList<HistoryEvent> events, SourceText source, HistoryErrors errors)
    {
        var calls = new List<RecordedCall>(events.Count / 2);

        // The number in calls of the operation that each process has not completed.
        var pending = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (HistoryEvent next in events)
        {
            HistoryEvent? invocation = pending.TryGetValue(next.Process, out int number) ? calls[number].Invocation : null;
            if (next.Type == EventType.Invoke)
            {
                if (invocation is not null)
                {
                    errors.Add(
                        next.Start,
                        $"process {next.Process} invokes `{next}` while its `{invocation}` of {source.PlaceOf(invocation.Start)} " +
                        "is pending; a process has one operation at a time: complete the first one, with :info if its outcome is unknown");
                }
                pending[next.Process] = calls.Count;
                calls.Add(new RecordedCall(next, null));
                continue;
            }
            pending.Remove(next.Process);
            if (invocation is null)
            {
                errors.Add(
                    next.Start,
                    $"process {next.Process} completes `{next}`, but has no operation pending; add its :invoke before, or remove it");
            }
            else if (next.Function != invocation.Function)
            {
                errors.Add(next.Start, Mismatch(next, invocation, source));
            }
            else
            {
                calls[number] = new RecordedCall(invocation, next);
            }
        }
        return calls;
    }

    /// <summary>Says that a completion does not belong to the invocation before it.</summary>
    public static string Mismatch(HistoryEvent completion, HistoryEvent invocation, SourceText source) =>
        $"process {completion.Process} completes `{completion}`, but invoked `{invocation}` in {source.PlaceOf(invocation.Start)}; " +
        "make function, key and value of the two events equal";
}
