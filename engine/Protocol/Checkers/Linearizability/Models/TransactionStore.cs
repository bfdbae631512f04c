namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>Models a store whose transactions read, write and append to several keys at one instant.</summary>
/// <param name="initial">What each key holds at first, in EDN; null for nil.</param>
public sealed class TransactionStore(string? initial) : ISequentialModel<StoreContent, Transaction, Transaction>
{
    private const string Nil = "nil";

    /// <inheritdoc/>
    public StoreContent Initial => StoreContent.Empty;

    /// <inheritdoc/>
    public (StoreContent Next, Transaction Answer) Apply(StoreContent state, Transaction input)
    {
        var answers = new TransactionStep[input.Steps.Count];
        for (int i = 0; i < answers.Length; i++)
        {
            TransactionStep step = input.Steps[i];
            string? held = (state[step.Key] ?? initial) is { } value && value != Nil ? value : null;
            answers[i] = step.Function == TransactionFunction.Read ? step with { Value = held } : step;
            if (step.Function == TransactionFunction.Write)
                state = state.With(step.Key, step.Value ?? Nil);
            else if (step.Function == TransactionFunction.Append)
                state = state.With(step.Key, AppendList.With(held, step.Value));
        }
        return (state, new Transaction(answers));
    }

    /// <inheritdoc/>
    public bool IsReadOnly(Transaction input) => input.Steps.All(s => s.Function == TransactionFunction.Read);

    /// <inheritdoc/>
    public bool IsRepeatable(Transaction input) => input.Steps.All(s => s.Function != TransactionFunction.Append);

    /// <inheritdoc/>
    public bool CanShow(Transaction request, Transaction later, Transaction answer) =>
        answer.Steps?.Any(read => read.Function == TransactionFunction.Read && request.Steps.Any(s => IsSeen(s, read))) == true;

    /// <inheritdoc/>
    public bool IsLasting(Transaction input) => false;

    /// <inheritdoc/>
    public bool CanBecome(StoreContent state, Transaction last, Transaction answer) => true;

    /// <inheritdoc/>
    public long BytesOf(StoreContent state) => state.Bytes;

    private static bool IsSeen(TransactionStep step, TransactionStep read) => step.Function != TransactionFunction.Read
        && step.Key == read.Key && (step.Value is null || read.Value?.Contains(step.Value, StringComparison.Ordinal) == true);
}
