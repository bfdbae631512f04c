using Aurigraph.Checkers.Linearizability.Histories.Notation;
using Aurigraph.Checkers.Linearizability.Models;

namespace Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

/// <summary>Operations on a collection that is empty at first: one reads all elements, the other adds one.</summary>
internal abstract class CollectionVocabulary<TState>(
    string name, string read, string add, ISequentialModel<TState, ObjectRequest, ObjectAnswer> model)
    : Vocabulary<TState, ObjectRequest, ObjectAnswer>(name, [read, add])
    where TState : notnull
{
    /// <inheritdoc/>
    public override bool CanHold(EdnValue initial) => false;

    /// <summary>The answer of a read with these elements; null if the value is no such collection.</summary>
    protected abstract ObjectAnswer? Elements(EdnValue value);

    /// <inheritdoc/>
    protected override ISequentialModel<TState, ObjectRequest, ObjectAnswer> ModelWith(EdnValue? initial) => model;

    /// <inheritdoc/>
    protected override ObjectRequest? RequestOf(string function, EdnValue value) =>
        new ObjectRequest(function, function == read ? null : value.ToString());

    /// <inheritdoc/>
    protected override ObjectAnswer? AnswerOf(ObjectRequest request, EdnValue value) =>
        request.Function == read ? Elements(value) : ObjectAnswer.Done;
}
