using Aurigraph.Checkers.Linearizability.Histories.Notation;
using Aurigraph.Checkers.Linearizability.Models;

namespace Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

/// <summary>Operations on a lock: <c>acquire</c>, <c>release</c>. Their values are ignored.</summary>
internal sealed class LockVocabulary()
    : Vocabulary<bool, ObjectRequest, ObjectAnswer>("lock", [ExclusiveLock.Acquire, ExclusiveLock.Release])
{
    /// <inheritdoc/>
    public override bool CanHold(EdnValue initial) => false;

    /// <inheritdoc/>
    protected override ISequentialModel<bool, ObjectRequest, ObjectAnswer> ModelWith(EdnValue? initial) => ExclusiveLock.Model;

    /// <inheritdoc/>
    protected override ObjectRequest? RequestOf(string function, EdnValue value) => new ObjectRequest(function);

    /// <inheritdoc/>
    protected override ObjectAnswer? AnswerOf(ObjectRequest request, EdnValue value) => ObjectAnswer.Done;

    /// <inheritdoc/>
    protected override string Fitting(string function) => "any value";
}
