using Aurigraph.Checkers.Linearizability.Histories.Notation;
using Aurigraph.Checkers.Linearizability.Models;

namespace Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

/// <summary>Transactions on several keys: <c>txn [[:r :x nil] [:w :y 3] [:append :z 4]]</c>.</summary>
internal sealed class TransactionVocabulary() : Vocabulary<StoreContent, Transaction, Transaction>("transactions", ["txn"])
{
    /// <inheritdoc/>
    public override bool CanHold(EdnValue initial) => true;

    /// <inheritdoc/>
    protected override ISequentialModel<StoreContent, Transaction, Transaction> ModelWith(EdnValue? initial) =>
        new TransactionStore(initial?.ToString());

    /// <inheritdoc/>
    protected override Transaction? RequestOf(string function, EdnValue value) => AnswerOf(default, value) is not { } answered ? null
        : new Transaction([.. answered.Steps.Select(s => s.Function == TransactionFunction.Read ? s with { Value = null } : s)]);

    /// <inheritdoc/>
    protected override Transaction? AnswerOf(Transaction request, EdnValue value)
    {
        TransactionStep?[] steps = [.. value.Items.Select(StepOf)];
        return value.Kind == EdnKind.Vector && steps.All(s => s is not null) ? new Transaction([.. steps.Select(s => s!.Value)]) : null;
    }

    /// <inheritdoc/>
    protected override string Fitting(string function) => "steps such as `[[:r :x nil] [:w :y 3] [:append :z 4]]`";

    /// <inheritdoc/>
    protected override string? UnwrittenValue(IReadOnlyList<Operation<Transaction, Transaction>> operations)
    {
        IEnumerable<TransactionStep> writes =
            operations.SelectMany(o => o.Input.Steps).Where(s => s.Function == TransactionFunction.Write);
        HashSet<(string, string?)> written = [.. writes.Select(s => (s.Key, s.Value))];
        return operations.Where(o => o.Outcome == OperationOutcome.Completed).SelectMany(o => o.Output.Steps)
            .Where(s => s.Function == TransactionFunction.Read && s.Value?.StartsWith('[') == false && !written.Contains((s.Key, s.Value)))
            .Select(s => s.Value).FirstOrDefault();
    }

    // A list that nobody appended to is nil or empty.
    private static TransactionStep? StepOf(EdnValue value)
    {
        if (value is not { Kind: EdnKind.Vector, Items: [{ Name: { } name }, var key, var held] })
            return null;
        TransactionFunction? function = name switch
        {
            "r" or "read" => TransactionFunction.Read,
            "w" or "write" => TransactionFunction.Write,
            "append" => TransactionFunction.Append,
            _ => null,
        };
        string text = held.ToString();
        return function is { } known ? new TransactionStep(known, key.ToString(), text is "nil" or "[]" ? null : text) : null;
    }
}
