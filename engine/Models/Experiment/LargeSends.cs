namespace Aurigraph.Experiment;

/// <summary>Which writes to sockets a node leaves to its thread pool, in the models as in the node. A write costs time for each byte, so
/// one event loop could not send much more than a gigabyte a second.</summary>
public static class LargeSends
{
    /// <summary>The smallest such write, in bytes. It takes about twice as long as waking another thread.</summary>
    public const int BytesMin = 128 << 10;

    /// <summary>With fewer cores, the loop is seldom the limit, and the wake-ups would only cost time.</summary>
    private const int CoresPerNodeMin = 4;

    /// <summary>Whether the nodes of a container hand over their large writes.</summary>
    /// <param name="experiment">The scenario. With a chunk or a window below <see cref="BytesMin"/>, no write is large.</param>
    /// <param name="container">One of its containers.</param>
    public static bool LeaveLoop(ExperimentDefinition experiment, Container container) =>
        container.Cores >= CoresPerNodeMin * container.Nodes.Count
        && Math.Min(experiment.Network.Chunk.Bytes, experiment.Network.Window.Bytes) >= BytesMin;
}
