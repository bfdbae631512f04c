using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Reports.Output;
using Aurigraph.Rollout;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Replacing;
using Aurigraph.Rollout.Services;
using Aurigraph.Scenarios;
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
        Option<bool> secure = new("--secure")
        {
            Description = "Generates a token and certificates also on loopback, or for a network that has none. Later rollouts keep them.",
        };
        var command = new Command("rollout",
            "Writes the files that deploy the network of a scenario in containers, with limits, monitoring and gateway.")
        {
            file, output, set, secure, json,
        };
        command.SetAction(parsed => Write(parsed.GetValue(file)!, parsed.GetValue(output)!,
            CommonArguments.Overrides(parsed.GetValue(set), null), parsed.GetValue(secure), parsed.GetValue(json)));
        return command;
    }

    private static int Write(string file, string output, IReadOnlyList<string> overrides, bool secure, bool json)
    {
        if (ScenarioLoading.LoadAtFullSpeed(file, overrides) is not { } stated)
            return ExitCode.Usage;
        string folder = Path.Combine(output, $"{stated.Experiment.Name}-rollout");
        try
        {
            var earlier = EarlierRollout.Of(stated.Experiment, folder);
            var keys = new StatedKeys(stated.Reading.OwnYaml);
            IEnumerable<string> ofLedger =
                earlier.LedgerKeys(stated.Experiment).Where(key => keys.Value(key.Path) is null).Select(key => $"{key.Path}={key.Value}");
            if (ScenarioLoading.Load(file, [.. overrides, .. ofLedger]) is not { } scenario)
                return ExitCode.Usage;
            string secret = SecretOf(Path.Combine(folder, SecretFiles.Path));
            var credentials = RolloutCredentials.Of(scenario.Experiment, folder, secure, TimeProvider.System.GetUtcNow());
            IReadOnlyList<RolloutFile> files = RolloutFiles.Of(
                scenario.Experiment, scenario.Reading.ResolvedYaml, secret, ServicePasswords.Of(scenario.Experiment, folder), credentials);
            ExperimentDefinition rolledOut = credentials.AppliedTo(scenario.Experiment);
            IReadOnlyList<string> changes =
            [
                .. scenario.Reading.Warnings.Where(w => w.IsAboutTimers || w.Code == "storage.pays-twice").Select(w => w.Text),
                .. earlier.WarningsFor(rolledOut), .. ReplacedRollout.Review(folder, files),
            ];
            RolloutFolder.Write(folder, files);
            if (json)
                Console.Out.Write(JsonText.Of(Document(rolledOut, folder, files, changes)));
            else
                Print(rolledOut, folder, files.Count, changes);
            if (!json && !File.Exists(file))
                Terminal.Print(OwnCopyAdvice(folder));
            return ExitCode.Done;
        }
        catch (Exception problem) when (problem is RolloutException or ReportFolderException or ClusterSecretException)
        {
            return Terminal.Refuse($"aurigraph-sim: {file}: {problem.Message}");
        }
    }

    private static string OwnCopyAdvice(string folder) =>
        $"The catalog changes between releases. For a lasting network, copy {Path.Combine(folder, "scenario.yaml")}"
        + ", and roll out that copy from now on.";

    /// <summary>Keeps the secret of an earlier rollout, so that its running nodes accept those that are started again.</summary>
    private static string SecretOf(string path)
    {
        if (!File.Exists(path))
            return ClusterSecret.Draw();
        ClusterSecret.Load(path);
        return InputFile.ReadText(path, InputFile.LengthOf(path)).Trim();
    }

    private static JsonObject Document(
        ExperimentDefinition experiment, string folder, IReadOnlyList<RolloutFile> files, IReadOnlyList<string> changes) => new()
    {
        ["folder"] = folder,
        ["files"] = new JsonArray([.. files.Select(f => JsonValue.Create(f.Path))]),
        ["hosts"] = new JsonArray([.. HostNeed.Of(experiment.Deployment).Select(n => new JsonObject
        {
            ["host"] = n.Host, ["containers"] = n.Containers, ["cores"] = n.CoreLimits, ["memory"] = n.MemoryLimits.Bytes,
            ["warnings"] = new JsonArray([.. n.Warnings().Select(w => JsonValue.Create(w))]),
        })]),
        ["gateways"] = new JsonArray([.. GatewayAccess.Urls(experiment).Select(url => JsonValue.Create(url))]),
        ["warnings"] = new JsonArray([.. RolloutWarnings.Of(experiment).Prepend(RolloutWarnings.ExposureOf(experiment)).OfType<string>()
            .Concat(changes).Select(w => JsonValue.Create(w))]),
    };

    private static void Print(ExperimentDefinition experiment, string folder, int files, IReadOnlyList<string> changes)
    {
        if (RolloutWarnings.ExposureOf(experiment) is { } exposure)
            Terminal.Print($"warning: {exposure}");
        Terminal.Print($"{experiment.Name}: " +
            $"{Counted.Of(experiment.Deployment.AllNodes.Count(), "node")} in " +
            $"{Counted.Of(experiment.Deployment.Containers.Count, "container")}, {files} files");
        foreach (HostNeed need in HostNeed.Of(experiment.Deployment))
        {
            string limits = FormattableString.Invariant(
                $"{need.CoreLimits} cores and {need.MemoryLimits.Bytes / 1e6:#,0} MB by their limits");
            Terminal.Print(
                [$"  {need.Host ?? "hosts (not stated)"}: {Counted.Of(need.Containers, "container")}, {limits}",
                    .. need.Warnings().Select(w => $"  warning: {w}")]);
        }
        foreach (string warning in RolloutWarnings.Of(experiment).Concat(changes))
            Terminal.Print($"  warning: {warning}");
        foreach (string line in GatewayAccess.Of(experiment))
            Terminal.Print(line);
        if (experiment.Live.Token is { } token)
            Terminal.Print($"Clients need the token in {Path.Combine(folder, token)}");
        if (experiment is { Live.AccountSecret: { } accounts, Crypto.Scheme: not SignatureScheme.None })
            Terminal.Print($"The keys of the accounts follow from {Path.Combine(folder, accounts)}. Keep a copy of it.");
        if (experiment.Deployment.Hosts.Any(h => h.Address is not null))
            Terminal.Print($"The files of each host are in {Path.Combine(folder, "hosts")}");
        Terminal.Print($"Read {Path.Combine(folder, "README.md")}");
    }
}
