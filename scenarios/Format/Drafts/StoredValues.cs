using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>The values of a service, which a scenario calls records. Each transaction replaces one of them.</summary>
/// <param name="Count">How many there are, from 1 to 2,000,000,000.</param>
/// <param name="Size">The size of each, from 1 byte to 40 KB.</param>
public sealed record StoredValues(long Count, ByteCount Size)
{
    /// <summary>The values of a user who states only their number or only their size.</summary>
    public static StoredValues Usual { get; } = new(1_000_000, new ByteCount(500));
}
