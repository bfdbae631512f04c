using Aurigraph.Checkers.Linearizability.Histories.Notation;

namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Refuses keys that would put an operation on the wrong object without a word.</summary>
internal static class KeyChecks
{
    /// <summary>Adds an error if only some operations have a key, and if a key is spelled in two ways.</summary>
    public static void Run(IReadOnlyList<RecordedCall> calls, SourceText source, HistoryErrors errors)
    {
        HistoryEvent[] keyed = [.. calls.Select(c => c.Invocation).Where(e => e.Key is not null)];
        if (keyed.Length == 0)
            return;
        if (calls.FirstOrDefault(c => c.Invocation.Key is null && Matters(c))?.Invocation is { } odd)
        {
            errors.Add(odd.Start,
                $"`{odd}` has no key, but `{keyed[0]}` in {source.PlaceOf(keyed[0].Start)} has one; give every invocation its :key");
        }
        Dictionary<string, EdnValue> spellings = new(StringComparer.Ordinal);
        foreach (EdnValue key in keyed.Select(e => e.Key!))
        {
            string name = key.Name ?? key.ToString();
            if (spellings.TryAdd(name, key) || spellings[name].Kind == key.Kind)
                continue;
            errors.Add(key.Start, $"the key {key.Brief} may be the same as {spellings[name].Brief} in " +
                $"{source.PlaceOf(spellings[name].Start)}, or another one; spell them alike, or rename one");
            return;
        }
    }

    private static bool Matters(RecordedCall call) =>
        call.Invocation.Function is not ("read" or "get") || call.Completion?.Type == EventType.Ok;
}
