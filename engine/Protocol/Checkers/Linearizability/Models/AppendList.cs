namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>Models a list that can be read and appended to. The state is the list in EDN, for example <c>[1 2]</c>.</summary>
public sealed class AppendList : ISequentialModel<string, ObjectRequest, ObjectAnswer>
{
    /// <summary>The request for all elements.</summary>
    public const string Read = "read";

    /// <summary>The request to add an element at the end.</summary>
    public const string Append = "append";

    private AppendList()
    {
    }

    /// <summary>A list that is empty at first.</summary>
    public static AppendList Model { get; } = new();

    /// <inheritdoc/>
    public string Initial => "[]";

    /// <inheritdoc/>
    public (string Next, ObjectAnswer Answer) Apply(string state, ObjectRequest input) => input.Function == Read
        ? (state, new ObjectAnswer(state))
        : (With(state, input.Value), ObjectAnswer.Done);

    /// <inheritdoc/>
    public bool IsReadOnly(ObjectRequest input) => input.Function == Read;

    /// <inheritdoc/>
    public bool IsRepeatable(ObjectRequest input) => input.Function != Append;

    /// <inheritdoc/>
    public bool CanShow(ObjectRequest request, ObjectRequest later, ObjectAnswer answer) =>
        later.Function == Read && request.Value is { } element && answer.Shows(element);

    /// <inheritdoc/>
    public bool IsLasting(ObjectRequest input) => input.Function == Append;

    /// <inheritdoc/>
    public bool CanBecome(string state, ObjectRequest last, ObjectAnswer answer) =>
        answer.Text.StartsWith(state[..^1], StringComparison.Ordinal);

    /// <inheritdoc/>
    public long BytesOf(string state) => sizeof(char) * (long)state.Length;

    /// <summary>A list in EDN with one element more.</summary>
    /// <param name="list">The list; null for an empty one.</param>
    /// <param name="element">The element in EDN; null for nil.</param>
    internal static string With(string? list, string? element) =>
        list is null or "[]" ? $"[{element ?? "nil"}]" : $"{list.AsSpan(0, list.Length - 1)} {element ?? "nil"}]";
}
