using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Clients.Operations;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Recording;

/// <summary>Collects the warnings that a result shows its reader.</summary>
internal sealed class RunWarnings(SimulatedWorld world, IReadOnlyList<ContainerFigures> containers, OperationFigures? operations)
{
    private const double MemoryShareHigh = 0.95;
    private const double StallShareHigh = 0.01;

    public IReadOnlyList<Warning> All()
    {
        var warnings = new List<Warning>();
        Memory(warnings);
        warnings.AddRange(world.Disks.Full.Select(disk => new Warning("disk.full",
            $"{disk.Node} stopped after {NumberFormat.Span(disk.Seconds)}, because the disk of {disk.Owner} was full: " +
            $"it has {NumberFormat.Bytes(disk.Size)}. Raise its `{SizeKeyOf(disk)}`; `capacity --horizon` says how much a load needs.")));
        BatchFigures batches = world.Recorder.Batches.Figures();
        BatchingSettings batching = world.Experiment.Batching;
        if (world.Experiment.WaitsLongForBatches() && batches.Count > 0 && batches.ClosedBy.Delay == batches.Count
            && batches.MeanTransactions < batching.MaxTransactions / 2.0)
        {
            string count = Counted.Of(batches.Count, "batch", "batches");
            string most = Counted.Of(batching.MaxTransactions, "transaction");
            string mean = FormattableString.Invariant($"{batches.MeanTransactions:#,0.#}");
            warnings.Add(new Warning("batching.never-full",
                $"None of {count} was full: each closed after {batching.MaxDelay}, with {mean} of at most {most} on average."));
        }
        Omission(warnings);
        long inFlight = world.Recorder.Transactions.InFlight;
        if (inFlight > 0)
        {
            warnings.Add(new Warning("run.not-drained",
                $"{Counted.With(inFlight, "transaction", "was", "were")} still in flight when the run ended."));
        }
        if (world.Full?.Application.Warning is { } failed)
            warnings.Add(failed);
        warnings.AddRange(world.Faults.Warnings);
        warnings.AddRange(world.Gateways.Lost.Where(lost => lost.Rejected > 0).Select(lost => new Warning("faults.gateway-lost",
            $"The gateway on {lost.Host} was lost after {NumberFormat.Span(lost.Seconds)}, so " +
            $"{Counted.With(lost.Rejected, "transaction", "was", "were")} rejected.")));
        warnings.AddRange(world.Load.UnusedNodes.Take(1).Select(node => new Warning("clients.not-returned",
            $"{node} is ready again but has no clients, because gRPC connections stay with the node to which they have moved. " +
            "Let clients reconnect from time to time, or set `live.maxStreamAge` for streams of batches.")));
        warnings.AddRange(IgnoredSettings.OfSimulation(world.Experiment));
        Stalls(warnings);
        warnings.AddRange(HistoryJudge.Warnings(operations));
        if (!world.Recorder.Leadership.CanCommit && containers.All(c => c.MemoryKills == 0))
            warnings.Add(new Warning("consensus.no-leader", "No leader had a quorum behind it when the run ended."));
        return warnings;
    }

    private string SizeKeyOf(FullDisk full) => DiskFootprint.Disks(world.Experiment.Deployment).First(d => d.Owner == full.Owner).SizeKey;

    private void Omission(List<Warning> warnings)
    {
        if (world.Experiment.Workload.Closed is not { } closed)
            return;
        var corrected = world.Recorder.Transactions.FinalityCorrected(world.Experiment.Workload, world.Kernel.Now)?.ToDistribution();
        if (corrected is { P95: { } p95, P99: { } p99 })
        {
            string clients = Counted.With(closed.Clients, "client", "waits", "wait");
            warnings.Add(new Warning("finality.omission",
                $"{clients} for an answer before the next transaction, so slow periods are underrepresented and percentiles are too low. " +
                FormattableString.Invariant($"Corrected for that, p95 is {p95:#,0.#} ms and p99 {p99:#,0.#} ms (`finalityCorrected`).")));
        }
    }

    private void Stalls(List<Warning> warnings)
    {
        KeyValuePair<NodeId, WindowClock>[] stalled = [.. world.Recorder.Stalls.Where(s =>
            s.Value.Share(world.Kernel.Now) > StallShareHigh)];
        if (stalled.Length == 0)
            return;
        (NodeId node, WindowClock longest) = stalled.MaxBy(s => s.Value.Share(world.Kernel.Now));
        string nodes = Counted.Of(stalled.Length, "node");
        double share = longest.Share(world.Kernel.Now);
        warnings.Add(new Warning("storage.stalled", FormattableString.Invariant(
            $"Applying stalled on {nodes}, on {node} for {share:P0} of the window: the state store flushed and merged too slowly.")));
    }

    private void Memory(List<Warning> warnings)
    {
        foreach (ContainerFigures container in containers.Where(c => c.MemoryKills > 0))
        {
            warnings.Add(new Warning("memory.killed", FormattableString.Invariant(
                $"{container.Id} was killed because it exceeded its memory limit of {container.MemoryLimit / 1e6:0} MB.")));
        }
        ContainerFigures[] narrow = [.. containers.Where(c => c.MemoryKills == 0 && c.MemoryPeak > MemoryShareHigh * c.MemoryLimit)];
        if (narrow.Length > 0)
        {
            string count = Counted.With(narrow.Length, "container", "peaks", "peak");
            string first = FormattableString.Invariant(
                $"{narrow[0].Id} at {narrow[0].MemoryPeak / 1e6:0} of {narrow[0].MemoryLimit / 1e6:0} MB");
            warnings.Add(new Warning("memory.narrow", FormattableString.Invariant(
                $"{count} above {MemoryShareHigh:P0} of their memory limit, {first}.")));
        }
    }
}
