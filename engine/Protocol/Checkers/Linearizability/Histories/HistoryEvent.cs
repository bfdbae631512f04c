using Aurigraph.Checkers.Linearizability.Histories.Notation;

namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>An event of a history: a process invoked an operation, or learned how it ended.</summary>
/// <param name="Position">Its number in the history, from 1.</param>
/// <param name="Process">The process.</param>
/// <param name="Type">What happened to the operation.</param>
/// <param name="Function">The operation's name, such as <c>write</c>.</param>
/// <param name="Key">The object it concerns; null if there is only one.</param>
/// <param name="Value">The operation's value. After a failure, there may be a reason in its place.</param>
/// <param name="Start">The offset of the event in the text.</param>
/// <param name="End">The offset after it.</param>
internal sealed record HistoryEvent(
    int Position, string Process, EventType Type, string Function, EdnValue? Key, EdnValue Value, int Start, int End)
{
    /// <summary>The type with a name such as <c>invoke</c>; null if there is none.</summary>
    public static EventType? TypeOf(string? name) => name switch
    {
        "invoke" => EventType.Invoke,
        "ok" => EventType.Ok,
        "fail" => EventType.Fail,
        "info" => EventType.Info,
        _ => null,
    };

    /// <summary>The operation as written, for example <c>write 3</c>.</summary>
    public override string ToString() =>
        (Value.IsNil ? Function : $"{Function} {Value.Brief}") + (Key is null ? "" : $" of key {Key.Brief}");
}
