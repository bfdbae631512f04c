using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>A finished run of a scenario with faults.</summary>
/// <param name="Folder">The folder of its result.</param>
/// <param name="ExitCode">The exit code of the program.</param>
/// <param name="Output">What the program printed.</param>
internal sealed record FaultRun(string Folder, int ExitCode, string Output)
{
    /// <summary>The content of summary.json.</summary>
    public JsonNode Summary => field ??= JsonNode.Parse(File.ReadAllText(Path.Combine(Folder, "summary.json")))!;

    /// <summary>Runs a scenario.</summary>
    /// <param name="program">The executable aurigraph-sim.</param>
    /// <param name="name">The name of the scenario.</param>
    /// <param name="scenario">The scenario as YAML.</param>
    /// <param name="results">Receives the scenario and its result.</param>
    /// <param name="options">Further options of <c>run</c>.</param>
    public static FaultRun Execute(string program, string name, string scenario, string results, params string[] options)
    {
        Directory.CreateDirectory(results);
        string file = Path.Combine(results, $"{name}.yaml");
        File.WriteAllText(file, scenario);
        var start = new ProcessStartInfo(program, ["run", file, "--quiet", "--out", results, .. options])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using Process process = Process.Start(start) ?? throw new InvalidOperationException($"{program} did not start.");
        Task<string> output = process.StandardOutput.ReadToEndAsync();
        string errors = process.StandardError.ReadToEnd();
        process.WaitForExit();
        return new FaultRun(Path.Combine(results, name), process.ExitCode, (output.Result + errors).Trim());
    }

    /// <summary>Checks that the run succeeded, nothing was lost, and all nodes are up with the same state.</summary>
    /// <param name="down">A node that must be down instead; null for none.</param>
    /// <param name="withoutState">Nodes that do not follow the log; null for none.</param>
    public List<string> Problems(string? down = null, IReadOnlySet<string>? withoutState = null)
    {
        if (ExitCode != 0)
            return [$"exit code {ExitCode}: {Output}"];
        List<string> problems = [];
        if ((long)Summary["throughput"]!["lost"]! is var lost && lost != 0)
            problems.Add($"{lost} acknowledged transactions were lost");
        if (Summary["safety"]!["violations"]!.AsArray() is { Count: > 0 } violations)
            problems.Add($"{violations.Count} violations, the first: {violations[0]}");
        JsonNode[] nodes = [.. Summary["nodes"]!.AsArray().Select(n => n!)];
        foreach (JsonNode node in nodes.Where(n => (bool)n["up"]! == ((string)n["id"]! == down)))
            problems.Add($"{node["id"]} is {((bool)node["up"]! ? "up" : "down")}");
        IEnumerable<JsonNode> following = nodes.Where(n => (bool)n["up"]! && withoutState?.Contains((string)n["id"]!) != true);
        if (following.Select(n => ((long)n["appliedIndex"]!, (string)n["stateHash"]!)).Distinct().Count() != 1)
            problems.Add($"states differ: {string.Join(", ", nodes.Select(n => $"{n["id"]} {n["appliedIndex"]} {n["stateHash"]}"))}");
        return problems;
    }
}
