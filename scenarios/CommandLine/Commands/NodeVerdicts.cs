using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Storage;
using Aurigraph.Storage.Audits;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>node --verify</c>: reads the data of stopped nodes, and prints what it found.</summary>
internal static class NodeVerdicts
{
    /// <summary>Verifies the folder of each node. One that cannot be verified does not keep the others from it.</summary>
    /// <returns>The exit code. Damage takes precedence over a folder that was refused.</returns>
    public static int Print(ExperimentDefinition experiment, IReadOnlyList<NodeId> nodes, string data, bool asJson)
    {
        JsonArray documents = [];
        bool isDamaged = false;
        foreach (NodeId node in nodes)
        {
            string folder = nodes.Count == 1 ? data : Path.Combine(data, node.ToString());
            try
            {
                FolderVerdict verdict = NodeVerification.Run(experiment, node, folder);
                isDamaged |= verdict.Damage.Count > 0;
                documents.Add(Document(node, folder, verdict));
                if (!asJson)
                    Terminal.Print(Lines(node, folder, verdict));
            }
            catch (StorageException refusal)
            {
                Terminal.Warn($"aurigraph-sim: {refusal.Message}");
            }
        }
        bool isRefused = documents.Count < nodes.Count;
        if (asJson && documents.Count > 0)
            Console.Out.Write(JsonText.Of(new JsonObject { ["intact"] = !isDamaged && !isRefused, ["nodes"] = documents }));
        return isDamaged ? ExitCode.Failed : isRefused ? ExitCode.Usage : ExitCode.Done;
    }

    private static IEnumerable<string> Lines(NodeId node, string folder, FolderVerdict verdict) =>
    [
        $"{node} in {folder}: {(verdict.Damage.Count > 0 ? "DAMAGED" : "no damage found")}",
        .. verdict.Intact.Select(i => $"  {i.Part,-8}  {i.Content}"),
        .. verdict.Notes.Select(n => $"  note      {n}"),
        .. verdict.Damage.Select(d => $"  damage    {d.Part}: {d.Problem.Message}"),
    ];

    private static JsonObject Document(NodeId node, string folder, FolderVerdict verdict) => new()
    {
        ["node"] = node.ToString(),
        ["folder"] = folder,
        ["parts"] = new JsonArray([.. verdict.Intact.Select(i => new JsonObject { ["part"] = i.Part, ["content"] = i.Content })]),
        ["notes"] = new JsonArray(
            [.. verdict.Notes.Select(n => new JsonObject { ["place"] = $"{n.File}:{n.Offset}", ["what"] = n.What })]),
        ["damage"] = new JsonArray([.. verdict.Damage.Select(d => new JsonObject
        {
            ["part"] = d.Part,
            ["place"] = d.Problem.Location,
            ["what"] = d.Problem.What,
            ["remedy"] = d.Problem.Remedy,
        })]),
    };
}
