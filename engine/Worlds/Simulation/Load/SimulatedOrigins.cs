using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Transactions;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients;

namespace Aurigraph.Simulation.Load;

/// <summary>The admitting nodes of a simulation, as its clients see them.</summary>
internal sealed class SimulatedOrigins(SimulatedWorld world) : IClientNetwork
{
    private readonly SeededGenerator _kinds = new SeededGenerator(world.Experiment.Seed).Derive("kinds");

    /// <inheritdoc/>
    public Duration Latency => world.Experiment.Workload.ClientLatency;

    /// <inheritdoc/>
    public Duration SendingTime => world.Experiment.Workload.ClientHost is null ? Duration.Zero
        : new Duration((long)(Costs.Of(NodeCost.WakeUpLatency) + Costs.Of(NodeCost.DriverPerSubmission)));

    /// <inheritdoc/>
    public bool Pauses => Costs.IsStated;

    /// <inheritdoc/>
    public bool ChecksReadiness => GatewayChecks.AreRun(world.Experiment);

    /// <inheritdoc/>
    public NodeId Leader => world.Recorder.Leadership.Leader;

    private NodeCosts Costs => world.Experiment.Costs.Node;

    /// <inheritdoc/>
    public bool Serves(NodeId node) => true;

    /// <inheritdoc/>
    public bool IsConnected(NodeId node) => world.Find(node).IsUp && world.Gateways.FailingStream(node) is null;

    /// <inheritdoc/>
    public bool? IsReady(NodeId node) => world.Find(node) is { Peers: { } peers } found
        ? !found.Container.Cores.IsPaused(found.Index) && peers.Readiness.Judge().NotReady is null
        : null;

    /// <inheritdoc/>
    public bool IsSilent(NodeId node) => world.Find(node) is { IsUp: true } up && up.Container.Cores.IsPaused(up.Index);

    /// <inheritdoc/>
    public Duration? DownFor(NodeId node) =>
        world.Find(node) is { IsUp: false } down ? (world.Kernel.Now - down.MachineLostAt) ?? new Duration(long.MaxValue) : null;

    /// <inheritdoc/>
    public bool LeavesOut(TransactionGroup group) => false;

    /// <inheritdoc/>
    public TransactionGroup Make(NodeId node, TransactionGroup group)
    {
        if (world.Full is { } full)
            return group.Content.IsEmpty ? full.Fill(node, group) : group;
        return world.Experiment.Workload.Mix is { } mix && group.Shapes.IsEmpty ? WithShapes(group, mix) : group;
    }

    /// <inheritdoc/>
    public void Send(NodeId node, TransactionGroup group)
    {
        if (world.Gateways.FailingSubmission(node) is { } lost)
            Refuse(node, group, lost);
        else
            world.Find(node).Submit(Make(node, group));
    }

    /// <inheritdoc/>
    public void NoteCopies(NodeId node, TransactionGroup group) => world.Recorder.On(new Resubmitted(node, group));

    /// <inheritdoc/>
    public void NoteRetry(Retried retry) => world.Recorder.On(retry);

    /// <inheritdoc/>
    public void Refuse(NodeId node, TransactionGroup group) => Refuse(node, group, world.Gateways.FailingStream(node));

    private TransactionGroup WithShapes(TransactionGroup group, TransactionMix mix)
    {
        long signature = world.Experiment.Crypto.SignatureSize.Bytes;
        var shapes = new TransactionShape[group.Count];
        for (int i = 0; i < shapes.Length; i++)
        {
            int kind = mix.DrawKind(_kinds);
            shapes[i] = new TransactionShape(
                (int)(mix.Kinds[kind].Size.Bytes + signature), kind == mix.TransferKind ? TransactionShape.Transfer : (byte)kind);
        }
        return new TransactionGroup(group.Scheduled.ToArray(), default, group.Submitter) { Attempt = group.Attempt, Shapes = shapes };
    }

    private void Refuse(NodeId node, TransactionGroup group, SimulatedGateway? lost)
    {
        lost?.CountRejected(group.Count);
        world.Find(node).Refuse(Make(node, group));
    }
}
