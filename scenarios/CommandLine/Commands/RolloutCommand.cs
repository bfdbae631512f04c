using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Live.Network;
using Aurigraph.Reports.Output;
using Aurigraph.Rollout;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Services;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>rollout FILE</c>: writes the files that deploy the network of a scenario.</summary>
internal static class RolloutCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> file = CommonArguments.File();
        Option<string> output = CommonArguments.Output("Files are written to DIR/<name>-rollout/.");
        Option<string[]> set = CommonArguments.Set();
        Option<bool> json = CommonArguments.Json();
        var command = new Command("rollout",
            "Writes the files that deploy the network of a scenario in containers, with limits, monitoring and gateway.")
        {
            file, output, set, json,
        };
        command.SetAction(parsed => Write(parsed.GetValue(file)!, parsed.GetValue(output)!,
            CommonArguments.Overrides(parsed.GetValue(set), null), parsed.GetValue(json)));
        return command;
    }

    private static int Write(string file, string output, IReadOnlyList<string> overrides, bool json)
    {
        if (ScenarioLoading.LoadAtFullSpeed(file, overrides) is not { } scenario)
            return ExitCode.Usage;
        string folder = Path.Combine(output, $"{scenario.Experiment.Name}-rollout");
        try
        {
            string secret = SecretOf(Path.Combine(folder, SecretFiles.Path));
            IReadOnlyList<RolloutFile> files = RolloutFiles.Of(
                scenario.Experiment, scenario.Reading.ResolvedYaml, secret, ServicePasswords.Of(scenario.Experiment, folder));
            ResultFolder.Write(folder, RolloutManifest.Path, [.. files.Select(f => (f.Path, f.Content))],
                [.. files.Where(f => f.IsSecret).Select(f => f.Path)]);
            if (json)
                Console.Out.Write(JsonText.Of(Document(scenario, folder, files)));
            else
                Print(scenario, folder, files.Count);
            return ExitCode.Done;
        }
        catch (Exception problem) when (problem is RolloutException or ReportFolderException or ClusterSecretException)
        {
            return Terminal.Refuse($"aurigraph-sim: {file}: {problem.Message}");
        }
    }

    /// <summary>Keeps the secret of an earlier rollout, so that its running nodes accept those that are started again.</summary>
    private static string SecretOf(string path)
    {
        if (!File.Exists(path))
            return ClusterSecret.Draw();
        ClusterSecret.Load(path);
        return InputFile.ReadText(path, InputFile.LengthOf(path)).Trim();
    }

    private static JsonObject Document(LoadedScenario scenario, string folder, IReadOnlyList<RolloutFile> files) => new()
    {
        ["folder"] = folder,
        ["files"] = new JsonArray([.. files.Select(f => JsonValue.Create(f.Path))]),
        ["hosts"] = new JsonArray([.. HostNeed.Of(scenario.Experiment.Deployment).Select(n => new JsonObject
        {
            ["host"] = n.Host, ["containers"] = n.Containers, ["cores"] = n.CoreLimits, ["memory"] = n.MemoryLimits.Bytes,
            ["warnings"] = new JsonArray([.. n.Warnings().Select(w => JsonValue.Create(w))]),
        })]),
        ["warnings"] = new JsonArray([.. RolloutWarnings.Of(scenario.Experiment).Select(w => JsonValue.Create(w))]),
    };

    private static void Print(LoadedScenario scenario, string folder, int files)
    {
        Terminal.Print($"{scenario.Experiment.Name}: " +
            $"{Counted.Of(scenario.Experiment.Deployment.AllNodes.Count(), "node")} in " +
            $"{Counted.Of(scenario.Experiment.Deployment.Containers.Count, "container")}, {files} files");
        foreach (HostNeed need in HostNeed.Of(scenario.Experiment.Deployment))
        {
            string limits = FormattableString.Invariant(
                $"{need.CoreLimits} cores and {need.MemoryLimits.Bytes / 1e6:#,0} MB by their limits");
            Terminal.Print(
                [$"  {need.Host ?? "hosts (not stated)"}: {Counted.Of(need.Containers, "container")}, {limits}",
                    .. need.Warnings().Select(w => $"  warning: {w}")]);
        }
        foreach (string warning in RolloutWarnings.Of(scenario.Experiment))
            Terminal.Print($"  warning: {warning}");
        if (scenario.Experiment.Deployment.Hosts.Any(h => h.Address is not null))
            Terminal.Print($"The files of each host are in {Path.Combine(folder, "hosts")}");
        Terminal.Print($"Read {Path.Combine(folder, "README.md")}");
    }
}
