namespace Aurigraph.Units;

/// <summary>How the bodies of batches reach validators.</summary>
public enum DisseminationMode
{
    /// <summary>The business node sends the body to every validator, and the leader orders references.</summary>
    Parallel,

    /// <summary>The business node sends the body to the leader, whose appends carry it, as in classic Raft.</summary>
    Leader,
}
