namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>Models a set that can be read and added to. Its elements are the keys of the state.</summary>
public sealed class GrowingSet : ISequentialModel<StoreContent, ObjectRequest, ObjectAnswer>
{
    /// <summary>The request for all elements.</summary>
    public const string Read = "read";

    /// <summary>The request to add an element.</summary>
    public const string Add = "add";

    private GrowingSet()
    {
    }

    /// <summary>A set that is empty at first.</summary>
    public static GrowingSet Model { get; } = new();

    /// <inheritdoc/>
    public StoreContent Initial => StoreContent.Empty;

    /// <inheritdoc/>
    public (StoreContent Next, ObjectAnswer Answer) Apply(StoreContent state, ObjectRequest input) =>
        input.Function == Read ? (state, Answer(state)) : (state.With(input.Value!, ""), ObjectAnswer.Done);

    /// <inheritdoc/>
    public bool IsReadOnly(ObjectRequest input) => input.Function == Read;

    /// <inheritdoc/>
    public bool IsRepeatable(ObjectRequest input) => true;

    /// <inheritdoc/>
    public bool CanShow(ObjectRequest request, ObjectRequest later, ObjectAnswer answer) =>
        later.Function == Read && request.Value is { } element && answer.Shows(element);

    /// <inheritdoc/>
    public bool IsLasting(ObjectRequest input) => input.Function == Add;

    /// <inheritdoc/>
    public bool CanBecome(StoreContent state, ObjectRequest last, ObjectAnswer answer) => answer.Shows(last.Value!);

    /// <inheritdoc/>
    public long BytesOf(StoreContent state) => state.Bytes;

    private static ObjectAnswer Answer(StoreContent state) => new($"#{{{string.Join(' ', state.Keys)}}}");
}
