namespace Aurigraph.Testbed.Workers;

/// <summary>What the workers of a cluster do. A coordinator takes only one kind.</summary>
internal enum MemberRole
{
    /// <summary>They run jobs. A job can move, so the cluster soon removes a worker that it does not reach.</summary>
    Jobs,

    /// <summary>They run the nodes of live runs. Nodes cannot move, so the cluster removes nobody by itself: a host stays until its
    /// <see cref="MemberLink"/> ends.</summary>
    Host,
}
