namespace Aurigraph.Consensus.Membership;

/// <summary>How a group moves from one configuration to the next.</summary>
public enum ChangeTransition
{
    /// <summary>At once if the change has at most one step (thesis, section 4.1), otherwise like <see cref="Implicit"/>.</summary>
    Auto,

    /// <summary>Through a joint configuration that the leader leaves automatically (thesis, section 4.3).</summary>
    Implicit,

    /// <summary>Through a joint configuration that remains until an empty change leaves it.</summary>
    Explicit,
}
