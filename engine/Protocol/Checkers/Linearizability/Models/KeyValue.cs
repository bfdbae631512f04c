namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>Models one key of a key-value store. Its value is a text that can be read, replaced, replaced on a condition, and appended
/// to.</summary>
/// <param name="initial">What the key holds at first.</param>
public sealed class KeyValue(string initial) : ISequentialModel<string, KeyValueInput, KeyValueAnswer>
{
    /// <summary>A key that was never written. It holds the empty text.</summary>
    public static KeyValue Model { get; } = new("");

    /// <inheritdoc/>
    public string Initial { get; } = initial;

    /// <inheritdoc/>
    public (string Next, KeyValueAnswer Answer) Apply(string state, KeyValueInput input) => input.Function switch
    {
        KeyValueFunction.Get => (state, KeyValueAnswer.Got(state)),
        KeyValueFunction.Append => (state + input.Text, KeyValueAnswer.Done),
        KeyValueFunction.CompareAndSet when state != input.Expected => (state, KeyValueAnswer.Refused(state)),
        _ => (input.Text, KeyValueAnswer.Done),
    };

    /// <inheritdoc/>
    public bool IsReadOnly(KeyValueInput input) => input.Function == KeyValueFunction.Get;

    /// <inheritdoc/>
    public bool IsRepeatable(KeyValueInput input) => input.Function != KeyValueFunction.Append;

    /// <inheritdoc/>
    public bool CanShow(KeyValueInput request, KeyValueInput later, KeyValueAnswer answer) => later.Function switch
    {
        KeyValueFunction.Get => answer.Text?.Contains(request.Text, StringComparison.Ordinal) ?? false,
        KeyValueFunction.CompareAndSet => later.Expected.Contains(request.Text, StringComparison.Ordinal),
        _ => false,
    };

    /// <inheritdoc/>
    public bool IsLasting(KeyValueInput input) => false;

    /// <inheritdoc/>
    public bool CanBecome(string state, KeyValueInput last, KeyValueAnswer answer) => true;

    /// <inheritdoc/>
    public long BytesOf(string state) => sizeof(char) * (long)state.Length;
}
