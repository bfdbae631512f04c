namespace Aurigraph.Capacity.Ceilings;

/// <summary>Kinds of CPU work. The names appear in the formulas of ceilings.</summary>
internal enum Work
{
    Verification,
    Applying,
    Hashing,
    Batching,
    Messages,
    Switching,
    Requests,
    Serial,
    Writing,
    Checkpoints,
    Waking,
    Collecting,
    Idling,
    Queries,
}
