using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Names what a result assumes about the work besides transfers.</summary>
internal static class WorkloadWords
{
    /// <summary>Such as "no contracts".</summary>
    public static string Contracts(Workload load) => load.Mix?.Mean(kind => kind.CpuNs) is > 0 and double meanNs
        ? $"contracts of {NumberFormat.Short(meanNs / 1e3)} µs on average" : "no contracts";

    /// <summary>Such as "2 queries for each transaction".</summary>
    public static string Queries(Workload load) => load.QueriesPerTransaction switch
    {
        0 => "no queries",
        1 => "a query for each transaction",
        var each => $"{NumberFormat.Number(each)} queries for each transaction",
    };
}
