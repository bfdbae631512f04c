using Aurigraph.Node.Wire;

namespace Aurigraph.Node.Operations;

/// <summary>The payload of a log entry with an operation that changes the key-value store.</summary>
public sealed class OperationPayload(StoreOperation operation) : EntryPayload
{
    /// <summary>The operation.</summary>
    public StoreOperation Operation { get; } = operation;

    /// <inheritdoc/>
    public override long Size { get; } =
        WireFormat.OperationHeader + WireWriter.LengthOf(operation.Key) + WireWriter.LengthOf(operation.Value)
        + WireWriter.LengthOf(operation.Expected);

    /// <inheritdoc/>
    public override ulong TraceHash => Operation.TraceHash;
}
