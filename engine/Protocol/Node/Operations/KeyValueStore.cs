namespace Aurigraph.Node.Operations;

/// <summary>The replicated key-value store. It remembers the last result of each client, so an operation that is in the log twice is
/// applied once (Raft paper, section 8).</summary>
internal sealed class KeyValueStore(StoreState state)
{
    /// <summary>The current content of the store.</summary>
    public StoreState State { get; private set; } = state;

    /// <summary>Returns the value of a key.</summary>
    public StoreResult Read(string key) => new(true, State.Values.GetValueOrDefault(key));

    /// <summary>Applies an operation.</summary>
    /// <param name="operation">The operation; not a read.</param>
    /// <param name="result">The result, also if the operation was applied before. Null if a later operation of the client was applied;
    /// nobody waits for the result then.</param>
    /// <returns>Whether the operation was applied by this call.</returns>
    public bool Apply(StoreOperation operation, out StoreResult? result)
    {
        if (State.Clients.TryGetValue(operation.Client, out AppliedOperation last) && operation.Number <= last.Number)
        {
            result = operation.Number == last.Number ? last.Result : null;
            return false;
        }
        string? held = State.Values.GetValueOrDefault(operation.Key);
        bool takesPlace = operation.Kind != StoreOperationKind.CompareAndSet || held == operation.Expected;
        var given = new StoreResult(takesPlace, takesPlace ? null : held);
        string? next = !takesPlace ? held : operation.Kind == StoreOperationKind.Append ? held + operation.Value : operation.Value;
        State = new StoreState(
            next is null ? State.Values.Remove(operation.Key) : State.Values.SetItem(operation.Key, next),
            State.Clients.SetItem(operation.Client, new AppliedOperation(operation.Number, given)));
        result = given;
        return true;
    }
}
