using Aurigraph.Consensus.Log;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>A payload that is identified by its number.</summary>
internal sealed class NumberedPayload(int number) : EntryPayload
{
    public override long Size => 50 + (number % 100);

    public override ulong TraceHash => (ulong)number;
}
