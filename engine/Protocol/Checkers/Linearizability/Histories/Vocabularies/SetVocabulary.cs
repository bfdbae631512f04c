using Aurigraph.Checkers.Linearizability.Histories.Notation;
using Aurigraph.Checkers.Linearizability.Models;

namespace Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

/// <summary>Operations on a set: <c>read</c>, <c>add 3</c>. A read returns a set or a vector in any order.</summary>
internal sealed class SetVocabulary() : CollectionVocabulary<StoreContent>("set", GrowingSet.Read, GrowingSet.Add, GrowingSet.Model)
{
    /// <inheritdoc/>
    protected override ObjectAnswer? Elements(EdnValue value) => value.IsNil || value.Kind is EdnKind.Set or EdnKind.Vector
        ? new ObjectAnswer(new EdnValue(EdnKind.Set, "", value.Items, value.Start, value.End).ToString())
        : null;

    /// <inheritdoc/>
    protected override string Fitting(string function) => "a set or vector, such as `#{1 2}`";
}
