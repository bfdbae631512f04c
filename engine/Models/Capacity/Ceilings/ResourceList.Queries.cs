using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <content>The ledger and the store of the busiest admitting node, which answer queries beside applying all transactions. Commits go on
/// if that node falls behind.</content>
internal sealed partial class ResourceList
{
    private const string QueriesKey = "workload.queries.perTransaction";

    private IEnumerable<ResourceModel> Queried()
    {
        if (QueryTraffic.Of(_experiment) is not { } traffic)
            yield break;
        (NodeId node, int container, double share) = _layout.Origins.MaxBy(origin => origin.Share);
        yield return ApplyingBetweenQueries(traffic, node, share);
        if (_layout.StoreOf(container) is var store && store.OfAccounts().ReadsPerTransaction > 0)
            yield return ReadsWithQueries(store, node, share * _experiment.Workload.QueriesPerTransaction);
    }

    private ResourceModel ApplyingBetweenQueries(QueryTraffic traffic, NodeId node, double share)
    {
        ResourceModel applying = Applying();
        return applying with
        {
            Law = "applying between queries",
            BoundsCommits = false,
            Keys = [QueriesKey, .. applying.Keys],
            Use = d => applying.Use(d) + Answering(d),
            Where = _ => node.ToString(),
            Formula = d => $"1 ledger / ({Figures.Time(applying.Use(d) / d.Tps)} applying + {Figures.Time(Answering(d) / d.Tps)} queries) "
                + "per transaction",
        };

        double Answering(Demand demand)
        {
            (double groups, double size) = traffic.GroupsAt(demand.Tps * share);
            return groups * traffic.LoopNs(size, (cost, amount) => _experiment.Costs.Node.Of(cost) * amount) / 1e9 / _running;
        }
    }

    private ResourceModel ReadsWithQueries(StoreModel store, NodeId node, double queries)
    {
        double secondsEach = store.ReadSecondsPerTransaction / store.ReadsPerTransaction;
        return new ResourceModel
        {
            Resource = Resources.StoreReads,
            Law = "reads of the store with queries",
            BoundsCommits = false,
            Keys = [QueriesKey, .. StoreReads().Keys],
            Use = d => d.Tps * (store.ReadsPerTransaction + queries) * secondsEach / _running,
            Where = _ => node.ToString(),
            Formula = _ => $"1 s / (({Figures.Number(store.ReadsPerTransaction)} applied + {Figures.Number(queries)} queried accounts) x "
                + $"{Figures.Time(secondsEach)}) per transaction",
        };
    }
}
