using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Journal;

/// <summary>The process of a live node measured what it has used since its start.</summary>
/// <param name="Node">The node.</param>
/// <param name="Sample">What it used.</param>
public sealed record ResourcesUsed(NodeId Node, UsageSample Sample) : NodeEvent(Node), IStoredEvent<ResourcesUsed>
{
    /// <inheritdoc/>
    public static byte Number => 23;

    /// <inheritdoc/>
    public override string Text => $"has used {Sample.CpuNanoseconds / 1_000_000} ms of CPU time and holds {Sample.ResidentBytes} bytes";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static ResourcesUsed Read(NodeId node, ref EventReader fields) => new(node, new UsageSample
    {
        CpuNanoseconds = fields.Long(),
        ResidentBytes = fields.Long(),
        SentBytes = fields.Long(),
        ReceivedBytes = fields.Long(),
        WrittenBytes = fields.Long(),
        DiskBusyNanoseconds = fields.Long(),
        Memory = fields.Longs(),
        Store = new StoreUse(fields.Long(), fields.Long(), fields.Long(), fields.Long(), fields.Long()),
        Runtime = new RuntimeUse(fields.Long(), fields.Long(), fields.Long(), fields.Long()),
    });

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields
        .Long(Sample.CpuNanoseconds).Long(Sample.ResidentBytes).Long(Sample.SentBytes).Long(Sample.ReceivedBytes)
        .Long(Sample.WrittenBytes).Long(Sample.DiskBusyNanoseconds).Longs([.. Sample.Memory])
        .Long(Sample.Store.Applied).Long(Sample.Store.Lookups).Long(Sample.Store.DataBlocks).Long(Sample.Store.OtherBlocks)
        .Long(Sample.Store.BlockBytes)
        .Long(Sample.Runtime.LoopNanoseconds).Long(Sample.Runtime.AllocatedBytes).Long(Sample.Runtime.PauseNanoseconds)
        .Long(Sample.Runtime.WriterNanoseconds);
}
