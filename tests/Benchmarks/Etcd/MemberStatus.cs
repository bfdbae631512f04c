namespace Aurigraph.Benchmarks.Etcd;

/// <summary>What a member says about itself.</summary>
internal readonly record struct MemberStatus(bool Leads, long Term, long CommitIndex);
