using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Operations;

/// <summary>A client's request to a validator to perform an operation.</summary>
/// <param name="Operation">The operation.</param>
/// <param name="Attempt">The client's number for this request, returned with the answer. Each retry of an operation has its own.</param>
public sealed record OperationRequest(StoreOperation Operation, long Attempt) : ITraced
{
    /// <inheritdoc/>
    public ulong TraceHash => StableHash.Mix(Operation.TraceHash, Attempt);
}
