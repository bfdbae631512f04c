using Aurigraph.Checkers.Linearizability.Histories.Notation;
using Aurigraph.Checkers.Linearizability.Models;

namespace Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

/// <summary>Operations on a register: <c>read</c>, <c>write 3</c>, <c>cas [3 4]</c>.</summary>
internal sealed class RegisterVocabulary(string model, IReadOnlyList<string> functions)
    : Vocabulary<RegisterValue, RegisterInput, RegisterAnswer>(model, functions)
{
    /// <inheritdoc/>
    public override bool CanHold(EdnValue initial) => true;

    /// <inheritdoc/>
    protected override ISequentialModel<RegisterValue, RegisterInput, RegisterAnswer> ModelWith(EdnValue? initial) =>
        initial is null ? Register.Model : new Register(ValueOf(initial));

    /// <inheritdoc/>
    protected override RegisterInput? RequestOf(string function, EdnValue value) => function switch
    {
        "read" => RegisterInput.Read,
        "write" => RegisterInput.Write(ValueOf(value)),
        _ => value is { Kind: EdnKind.Vector, Items: [var expected, var next] }
            ? RegisterInput.CompareAndSet(ValueOf(expected), ValueOf(next))
            : null,
    };

    /// <inheritdoc/>
    protected override RegisterAnswer? AnswerOf(RegisterInput request, EdnValue value) =>
        request.Function == RegisterFunction.Read ? RegisterAnswer.Read(ValueOf(value)) : RegisterAnswer.Done;

    /// <inheritdoc/>
    protected override string Fitting(string function) => "`[EXPECTED NEW]`";

    /// <inheritdoc/>
    protected override string? UnwrittenValue(IReadOnlyList<Operation<RegisterInput, RegisterAnswer>> operations)
    {
        HashSet<(string?, RegisterValue)> written =
            [.. operations.Where(o => o.Input.Function != RegisterFunction.Read).Select(o => (o.Key, o.Input.Value))];
        return operations.FirstOrDefault(o => o is { Outcome: OperationOutcome.Completed, Output.Held: { Text: not null } held }
            && !written.Contains((o.Key, held)))?.Answered;
    }

    private static RegisterValue ValueOf(EdnValue value) => value.IsNil ? RegisterValue.Unset : new RegisterValue(value.ToString());
}
