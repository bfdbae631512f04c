using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Which bytes a live node reads into reused memory. They cause no garbage collections, in the models as in the node.</summary>
public static class PooledBodies
{
    /// <summary>The size of the smallest pooled message, in bytes. A smaller one is read from the buffer of its connection.</summary>
    public const int BytesMin = 16 << 10;

    /// <summary>Whether nodes have a pool. A message that waits to be packed does not share its body, so a node that packs messages has
    /// none.</summary>
    public static bool AreKept(NetworkModel network) => !Packs(network);

    /// <summary>Whether large submissions are pooled. With a protocol that polls, each transaction is a small request of its own.</summary>
    public static bool IncludeSubmissions(ExperimentDefinition experiment) =>
        AreKept(experiment.Network) && !experiment.Workload.Protocol.Polls();

    /// <summary>Whether nodes batch or compress their messages.</summary>
    public static bool Packs(NetworkModel network) => network is not { MessageBatching.MaxDelay.Nanoseconds: 0, Compression: null };
}
