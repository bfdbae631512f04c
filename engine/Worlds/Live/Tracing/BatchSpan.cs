using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Live.Tracing;

/// <summary>A step that a node took for a sampled batch.</summary>
/// <param name="Name">The step.</param>
/// <param name="Batch">The batch.</param>
/// <param name="Start">When it began, by the monotonic clock.</param>
/// <param name="End">When it ended, by the monotonic clock.</param>
internal sealed record BatchSpan(string Name, BatchReference Batch, VirtualTime Start, VirtualTime End)
{
    /// <summary>The name of the span that is the parent of all others.</summary>
    public const string Root = "transaction";

    /// <summary>The entry of the batch; null if the node does not know it.</summary>
    public LogIndex? Index { get; init; }

    /// <summary>The ID of the first transaction of the batch; only on the root.</summary>
    public string? Transaction { get; init; }
}
