using Aurigraph.Consensus.Log;

namespace Aurigraph.Conformance.Schedules;

/// <summary>A payload that is identified by its number.</summary>
public sealed class NumberedPayload(int number) : EntryPayload
{
    /// <inheritdoc/>
    public override long Size => 50 + (number % 100);

    /// <inheritdoc/>
    public override ulong TraceHash => (ulong)number;
}
