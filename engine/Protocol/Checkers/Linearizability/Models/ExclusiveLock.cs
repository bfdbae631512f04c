namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>Models a lock. The state is whether somebody holds it. Any process may release it, as a client may act for another.</summary>
public sealed class ExclusiveLock : ISequentialModel<bool, ObjectRequest, ObjectAnswer>
{
    /// <summary>The request to take the lock.</summary>
    public const string Acquire = "acquire";

    /// <summary>The request to give it back.</summary>
    public const string Release = "release";

    private ExclusiveLock()
    {
    }

    /// <summary>A lock that is free at first.</summary>
    public static ExclusiveLock Model { get; } = new();

    /// <inheritdoc/>
    public bool Initial => false;

    /// <inheritdoc/>
    public (bool Next, ObjectAnswer Answer) Apply(bool state, ObjectRequest input)
    {
        bool acquires = input.Function == Acquire;
        return state == acquires ? (state, ObjectAnswer.Refused) : (acquires, ObjectAnswer.Done);
    }

    /// <inheritdoc/>
    public bool IsReadOnly(ObjectRequest input) => false;

    /// <inheritdoc/>
    public bool IsRepeatable(ObjectRequest input) => true;

    /// <inheritdoc/>
    public bool CanShow(ObjectRequest request, ObjectRequest later, ObjectAnswer answer) => true;

    /// <inheritdoc/>
    public bool IsLasting(ObjectRequest input) => false;

    /// <inheritdoc/>
    public bool CanBecome(bool state, ObjectRequest last, ObjectAnswer answer) => true;

    /// <inheritdoc/>
    public long BytesOf(bool state) => 0;
}
