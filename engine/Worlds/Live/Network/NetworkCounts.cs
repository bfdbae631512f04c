namespace Aurigraph.Live.Network;

/// <summary>Counters of a node's network since its start.</summary>
/// <param name="Lanes">Traffic per peer and class, ordered by peer.</param>
/// <param name="Refusals">Incoming connections that were refused or closed, by reason. Reasons that did not occur are left out.</param>
/// <param name="UnknownConnections">Open connections that have not identified themselves.</param>
/// <param name="KnownConnections">Open connections that have identified themselves, of peers and clients.</param>
public sealed record NetworkCounts(
    IReadOnlyList<LaneCounts> Lanes, IReadOnlyDictionary<RefusalKind, long> Refusals, int UnknownConnections, int KnownConnections);
