using Aurigraph.Checkers.Linearizability.Histories.Notation;
using Aurigraph.Checkers.Linearizability.Models;

namespace Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

/// <summary>Operations on a list: <c>read</c>, <c>append 3</c>. A read returns a vector.</summary>
internal sealed class AppendListVocabulary()
    : CollectionVocabulary<string>("append-list", AppendList.Read, AppendList.Append, AppendList.Model)
{
    /// <inheritdoc/>
    protected override ObjectAnswer? Elements(EdnValue value) =>
        value.IsNil ? new ObjectAnswer(AppendList.Model.Initial)
        : value.Kind == EdnKind.Vector ? new ObjectAnswer(value.ToString())
        : null;

    /// <inheritdoc/>
    protected override string Fitting(string function) => "a vector, such as `[1 2]`";
}
