using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks the queries of balances.</summary>
internal static class QueryChecks
{
    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, ReadContext context)
    {
        if (!root.TryGet(ScenarioKeys.Workload, out KeyValues? workload) || WorkloadBuilder.QueriesOf(workload) == 0)
            return;
        if (workload.GetOr(WorkloadKeys.Arrival, null)?.Group is { } arrival && arrival.Has(WorkloadKeys.Closed))
        {
            context.Errors.Add(workload.At(WorkloadKeys.Queries), workload.PathOf(WorkloadKeys.Queries),
                "queries follow the rate of the stages, which is only an upper limit for a closed load; use `arrival: poisson`, "
                + "or remove this key");
        }
    }
}
