using System.Text.Json.Nodes;
using Aurigraph.Node.Archives;
using Aurigraph.Storage.Archives;

namespace Aurigraph.Live.Endpoints.Health;

/// <summary>The health check of a slim node's archive. It is no part of readiness: a node with a gap still follows the ledger.</summary>
internal static class ArchiveCheck
{
    private const int ListedMax = 100;

    public static HealthCheck Of(IReadOnlyList<ArchiveGap> gaps)
    {
        var data = new JsonObject
        {
            ["gaps"] = new JsonArray([.. gaps.Take(ListedMax).Select(g => new JsonObject { ["first"] = g.First, ["last"] = g.Last })]),
        };
        if (gaps.Count > 0)
            data["reason"] = $"{ArchiveGap.Describe(gaps)}. {ArchiveGap.Filling}";
        return new HealthCheck("archive", gaps.Count == 0, data);
    }
}
