using Aurigraph.Checkers.Linearizability.Histories.Notation;

namespace Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

/// <summary>How histories write the operations of one model, with its types.</summary>
internal abstract class Vocabulary<TState, TInput, TOutput>(string model, IReadOnlyList<string> functions) : Vocabulary(model, functions)
    where TState : notnull
    where TInput : struct
    where TOutput : struct
{
    /// <inheritdoc/>
    public override RecordedHistory Read(
        IReadOnlyList<RecordedCall> calls, RecordedEvents recorded, EdnValue? initial, HistoryErrors errors)
    {
        var operations = new List<Operation<TInput, TOutput>>(calls.Count);
        foreach (RecordedCall call in calls)
        {
            if (OperationOf(call, recorded.Source, errors) is { } operation)
                operations.Add(operation);
        }
        return new RecordedHistory<TState, TInput, TOutput>(Model, ModelWith(initial), operations, recorded)
        {
            UnwrittenValue = initial is null ? UnwrittenValue(operations) : null,
        };
    }

    /// <summary>The model of an object that holds a value at first; null for nothing.</summary>
    protected abstract ISequentialModel<TState, TInput, TOutput> ModelWith(EdnValue? initial);

    /// <summary>The request of an operation; null if the value does not fit. The value of a read is ignored, because some histories
    /// have it in the invocation already.</summary>
    protected abstract TInput? RequestOf(string function, EdnValue value);

    /// <summary>The answer that a completion tells; null if the value does not fit.</summary>
    protected abstract TOutput? AnswerOf(TInput request, EdnValue value);

    /// <summary>Describes the values that fit an operation, for messages.</summary>
    protected abstract string Fitting(string function);

    /// <summary>A value that was read, although nobody wrote it.</summary>
    protected virtual string? UnwrittenValue(IReadOnlyList<Operation<TInput, TOutput>> operations) => null;

    private Operation<TInput, TOutput>? OperationOf(RecordedCall call, SourceText source, HistoryErrors errors)
    {
        (HistoryEvent invoked, HistoryEvent? ended) = call;
        string? key = TextOf(invoked.Key);
        if (RequestOf(invoked.Function, invoked.Value) is not { } request)
            return Refuse(invoked, errors);
        if (ended is null)
            return Operation<TInput, TOutput>.Unknown(invoked.Process, key, invoked.Position, request);
        if (!Repeats(ended, key, request))
        {
            errors.Add(ended.Start, EventPairing.Mismatch(ended, invoked, source));
            return null;
        }
        if (ended.Type == EventType.Info)
            return Operation<TInput, TOutput>.Unknown(invoked.Process, key, invoked.Position, request);
        if (ended.Type == EventType.Fail)
            return Operation<TInput, TOutput>.Failed(invoked.Process, key, invoked.Position, ended.Position, request);
        return AnswerOf(request, ended.Value) is { } answer
            ? Operation<TInput, TOutput>.Completed(invoked.Process, key, invoked.Position, ended.Position, request, answer)
            : Refuse(ended, errors);
    }

    private Operation<TInput, TOutput>? Refuse(HistoryEvent one, HistoryErrors errors)
    {
        errors.Add(one.Value.Start, $"`{one.Function}` has the value {one.Value.Brief}; expected {Fitting(one.Function)}");
        return null;
    }

    // Whether a completion repeats key and value of the invocation, or leaves them out. A reason may stand in place of the value.
    private bool Repeats(HistoryEvent ended, string? key, TInput request) =>
        (ended.Key is null || TextOf(ended.Key) == key)
        && (ended.Value.IsNil
            || (ended.Type != EventType.Ok && IsReason(ended.Value))
            || (RequestOf(ended.Function, ended.Value) is { } repeated && repeated.Equals(request)));

    private static bool IsReason(EdnValue value) =>
        value.Kind == EdnKind.Keyword || (value.Kind == EdnKind.Vector && value.Items is [{ Kind: EdnKind.Keyword }, ..]);

    private static string? TextOf(EdnValue? key) => key is { Kind: EdnKind.Text } ? key.Text : key?.ToString();
}
