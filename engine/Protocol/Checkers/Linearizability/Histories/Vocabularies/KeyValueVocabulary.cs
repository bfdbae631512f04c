using Aurigraph.Checkers.Linearizability.Histories.Notation;
using Aurigraph.Checkers.Linearizability.Models;

namespace Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

/// <summary>Operations on keys of a key-value store: <c>get</c>, <c>put "a"</c>, <c>append "a"</c>, <c>cas ["a" "b"]</c>. A value is a
/// text or number, and nil is the empty text.</summary>
internal sealed class KeyValueVocabulary()
    : Vocabulary<string, KeyValueInput, KeyValueAnswer>("key-value", ["get", "put", "append", "cas"])
{
    /// <inheritdoc/>
    public override bool CanHold(EdnValue initial) => TextOf(initial) is not null;

    /// <inheritdoc/>
    protected override ISequentialModel<string, KeyValueInput, KeyValueAnswer> ModelWith(EdnValue? initial) =>
        initial is null ? KeyValue.Model : new KeyValue(TextOf(initial)!);

    /// <inheritdoc/>
    protected override KeyValueInput? RequestOf(string function, EdnValue value) => function switch
    {
        "get" => KeyValueInput.Get,
        "put" => !value.IsNil && TextOf(value) is { } text ? KeyValueInput.Put(text) : null,
        "append" => !value.IsNil && TextOf(value) is { } text ? KeyValueInput.Append(text) : null,
        _ => value is { Kind: EdnKind.Vector, Items: [var expected, var next] } && TextOf(expected) is { } old && TextOf(next) is { } text
            ? KeyValueInput.CompareAndSet(old, text)
            : null,
    };

    /// <inheritdoc/>
    protected override KeyValueAnswer? AnswerOf(KeyValueInput request, EdnValue value) =>
        request.Function != KeyValueFunction.Get ? KeyValueAnswer.Done : TextOf(value) is { } text ? KeyValueAnswer.Got(text) : null;

    /// <inheritdoc/>
    protected override string Fitting(string function) =>
        function == "cas" ? "`[EXPECTED NEW]`, each a string or number" : "a string or number";

    private static string? TextOf(EdnValue value) =>
        value.IsNil ? "" : value.Kind is EdnKind.Text or EdnKind.Atom or EdnKind.Keyword ? value.Text : null;
}
