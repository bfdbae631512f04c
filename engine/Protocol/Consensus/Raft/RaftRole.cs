namespace Aurigraph.Consensus.Raft;

/// <summary>The role of a member in the protocol (Raft paper, section 5.1; pre-candidate: thesis, section 9.6).</summary>
public enum RaftRole
{
    /// <summary>Answers leaders and candidates. Learners always have this role.</summary>
    Follower,

    /// <summary>Asks whether it could win an election, without raising its term.</summary>
    PreCandidate,

    /// <summary>Asks for votes in a new term.</summary>
    Candidate,

    /// <summary>Orders entries and replicates them.</summary>
    Leader,
}
