using System.Text.Json.Nodes;
using Aurigraph.Measurement;

namespace Aurigraph.Reports.Summary;

/// <summary>The parts of summary.json on the speed of the nodes and of their machine.</summary>
internal static class SpeedDocument
{
    public static JsonObject Of(CpuFigures cpu) => new()
    {
        ["perTransactionMs"] = cpu.PerTransactionMs,
        ["collectionPerTransactionMs"] = cpu.CollectionPerTransactionMs,
        ["allocatedPerTransaction"] = cpu.AllocatedPerTransaction,
    };

    public static JsonObject Of(MachineSpeed speed) => new()
    {
        ["relative"] = speed.Relative,
        ["slowest"] = speed.Slowest,
        ["fastest"] = speed.Fastest,
        ["stolenShare"] = speed.StolenShare,
        ["rows"] = new JsonArray([.. speed.Rows.Select(row => new JsonObject
        {
            ["second"] = row.Second, ["seconds"] = row.Seconds, ["relative"] = row.Relative, ["stolenShare"] = row.StolenShare,
        })]),
    };
}
