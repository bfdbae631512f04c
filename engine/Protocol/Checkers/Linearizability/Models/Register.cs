namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>Models a register with read, write and compare-and-set.</summary>
/// <param name="initial">What it holds at first.</param>
public sealed class Register(RegisterValue initial) : ISequentialModel<RegisterValue, RegisterInput, RegisterAnswer>
{
    /// <summary>A register that is unset at first.</summary>
    public static Register Model { get; } = new(RegisterValue.Unset);

    /// <inheritdoc/>
    public RegisterValue Initial { get; } = initial;

    /// <inheritdoc/>
    public (RegisterValue Next, RegisterAnswer Answer) Apply(RegisterValue state, RegisterInput input) => input.Function switch
    {
        RegisterFunction.Read => (state, RegisterAnswer.Read(state)),
        RegisterFunction.CompareAndSet when state != input.Expected => (state, RegisterAnswer.Refused(state)),
        _ => (input.Value, RegisterAnswer.Done),
    };

    /// <inheritdoc/>
    public bool IsReadOnly(RegisterInput input) => input.Function == RegisterFunction.Read;

    /// <inheritdoc/>
    public bool IsRepeatable(RegisterInput input) => true;

    /// <inheritdoc/>
    /// <remarks>A value shows only in an answer that names it, or in a compare-and-set that expects it. The next write removes every other
    /// trace of it.</remarks>
    public bool CanShow(RegisterInput request, RegisterInput later, RegisterAnswer answer) => !IsReadOnly(request)
        && (answer.Held == request.Value || (later.Function == RegisterFunction.CompareAndSet && later.Expected == request.Value));

    /// <inheritdoc/>
    public bool IsLasting(RegisterInput input) => false;

    /// <inheritdoc/>
    public bool CanBecome(RegisterValue state, RegisterInput last, RegisterAnswer answer) => true;

    /// <inheritdoc/>
    public long BytesOf(RegisterValue state) => sizeof(char) * (long)(state.Text?.Length ?? 0);
}
