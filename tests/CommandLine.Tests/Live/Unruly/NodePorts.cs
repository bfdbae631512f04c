namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>Where clients reach a node on loopback.</summary>
/// <param name="Http">The port of HTTP.</param>
/// <param name="Grpc">The port of gRPC; null if the node has none.</param>
internal sealed record NodePorts(int Http, int? Grpc);
