using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <content>The work for queries of balances. All of it falls on the admitting nodes.</content>
internal sealed partial class DemandModel
{
    private void Query(Demand demand, OriginLoad[] origins)
    {
        if (QueryTraffic.Of(_experiment) is not { } traffic)
            return;
        for (int i = 0; i < origins.Length; i++)
        {
            (int container, Party self) = (origins[i].Container, _layout.Origin(i));
            (double groups, double size) = traffic.GroupsAt(origins[i].Rate);
            Charge(demand, container, Work.Queries, groups * traffic.ServingNs(size, _layout.StoreOf(container), Price));
            OnLoop(demand, self, Work.Queries, groups * traffic.LoopNs(size, Price));
            ReadQueried(demand, self, groups, size);
            demand.Allocated[container] += groups * traffic.Allocated(size, Price);
            demand.DriverCores += groups * traffic.DrivingNs(size, Price) / 1e9;
            if (!traffic.PassesNicOf(_containers[container]))
                continue;
            demand.Ingress[_layout.Machine[container]] += groups * traffic.BytesIn(size);
            demand.Egress[_layout.Machine[container]] += groups * traffic.BytesOut(size);
        }

        double Price(NodeCost cost, double amount) => Cost(cost) * amount;
    }

    /// <summary>The account of a query costs the store as much as an account of a transaction.</summary>
    private void ReadQueried(Demand demand, Party node, double groups, double size)
    {
        StoreModel store = _layout.StoreOf(node.Container).OfAccounts();
        if (store.ReadsPerTransaction <= 0)
            return;
        double transactions = groups * size / store.ReadsPerTransaction;
        double held = Math.Min(
            demand.Tps * StoreModel.CheckpointInterval.Seconds * _experiment.Live.Slowdown, store.CheckpointTransactionsMax);
        Charge(demand, node.Container, Work.Queries, transactions * store.ReadCpuNsAt(held));
        OnLoop(demand, node, Work.Queries, transactions * store.LookupsAt(held) * Cost(NodeCost.LookUpPerAccount));
        (int disk, double blocks) = (_layout.DiskIndexOf(node.Container), transactions * store.DiskReadsPerTransaction);
        demand.Blocks[disk] += blocks;
        demand.BlockSeconds[disk] += blocks * _layout.DiskOf(disk).SecondsPerRead(store.BlockBytesOnDisk);
        demand.ReadTurns[disk] += Math.Min(blocks, groups);
    }
}
