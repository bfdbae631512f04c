namespace Aurigraph.Checkers.Linearizability;

/// <summary>An operation on an object, with its request and answer.</summary>
/// <typeparam name="TInput">A request. Equal values ask for the same thing. Its text is shown to people.</typeparam>
/// <typeparam name="TOutput">An answer. Its text is shown to people.</typeparam>
public sealed record Operation<TInput, TOutput> : Operation
    where TInput : notnull
    where TOutput : notnull
{
    private Operation(string process, string? key, long invoked, long? returned, OperationOutcome outcome, TInput input, TOutput? output)
        : base(process, key, invoked, returned, outcome)
    {
        if (returned <= invoked)
        {
            throw new ArgumentOutOfRangeException(
                nameof(returned), returned, $"An operation must return after its invocation at position {invoked}.");
        }
        Input = input;
        Output = output;
    }

    /// <summary>The request.</summary>
    public TInput Input { get; }

    /// <summary>The answer. Meaningful only if the operation completed.</summary>
    public TOutput? Output { get; }

    /// <inheritdoc/>
    public override string Asked => Input.ToString() ?? "";

    /// <inheritdoc/>
    public override string? Answered => Outcome == OperationOutcome.Completed ? Output!.ToString() : null;

    /// <summary>An operation that took place and was answered.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The return is not after the invocation.</exception>
    public static Operation<TInput, TOutput> Completed(
        string process, string? key, long invoked, long returned, TInput input, TOutput output) =>
        new(process, key, invoked, returned, OperationOutcome.Completed, input, output);

    /// <summary>An operation that returned and did not take place.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The return is not after the invocation.</exception>
    public static Operation<TInput, TOutput> Failed(string process, string? key, long invoked, long returned, TInput input) =>
        new(process, key, invoked, returned, OperationOutcome.Failed, input, default);

    /// <summary>An operation that never returned.</summary>
    public static Operation<TInput, TOutput> Unknown(string process, string? key, long invoked, TInput input) =>
        new(process, key, invoked, null, OperationOutcome.Unknown, input, default);
}
