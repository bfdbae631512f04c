using Aurigraph.Checkers.Linearizability.Histories.Notation;

namespace Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

/// <summary>How histories write the operations of one model.</summary>
internal abstract class Vocabulary(string model, IReadOnlyList<string> functions)
{
    /// <summary>All vocabularies. If several have the operations of a history, the first one is meant.</summary>
    public static IReadOnlyList<Vocabulary> All { get; } =
    [
        new RegisterVocabulary("register", ["read", "write"]),
        new RegisterVocabulary("cas-register", ["read", "write", "cas"]),
        new KeyValueVocabulary(),
        new LockVocabulary(),
        new SetVocabulary(),
        new AppendListVocabulary(),
        new TransactionVocabulary(),
    ];

    /// <summary>The name of the model.</summary>
    public string Model { get; } = model;

    /// <summary>The names of its operations.</summary>
    public IReadOnlyList<string> Functions { get; } = functions;

    /// <summary>The vocabulary with most of the operations in a history.</summary>
    public static Vocabulary Of(IEnumerable<HistoryEvent> events)
    {
        HashSet<string> used = [.. events.Select(e => e.Function)];
        return All.MaxBy(v => used.Count(v.Functions.Contains))!;
    }

    /// <summary>Whether an object can hold a value at first.</summary>
    public abstract bool CanHold(EdnValue initial);

    /// <summary>Reads operations.</summary>
    /// <param name="calls">The operations, in order of invocation.</param>
    /// <param name="recorded">The events that they were made from.</param>
    /// <param name="initial">What each object holds at first; null for nothing. <see cref="CanHold"/> must accept it.</param>
    /// <param name="errors">Collects the operations that cannot be read.</param>
    public abstract RecordedHistory Read(
        IReadOnlyList<RecordedCall> calls, RecordedEvents recorded, EdnValue? initial, HistoryErrors errors);

    /// <summary>The model with its operations, for example <c>lock (acquire, release)</c>.</summary>
    public override string ToString() => $"{Model} ({string.Join(", ", Functions)})";
}
