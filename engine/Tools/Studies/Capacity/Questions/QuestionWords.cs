using Aurigraph.Capacity.Hardware;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>Translates the short words of a question into overrides. Any other word is a scenario key. Pure.</summary>
internal static class QuestionWords
{
    private static readonly OrderedDictionary<string, Translation> Words = new(StringComparer.Ordinal)
    {
        ["disk"] = (scenario, name) => Disks(scenario, NamedDisk.All.First(disk => disk.Name == name)),
        ["processor"] = (scenario, table) => [$"costs={table}", "machine.coreSpeed=1", "machine.cryptoSpeed=1", .. DiskCosts(scenario)],
        ["network"] = Key("network"),
        ["cores"] = (scenario, cores) => Entries(scenario, _ => true).Select(entry => $"{entry}.cores={cores}"),
        ["memory"] = (scenario, size) => Entries(scenario, _ => true).Select(entry => $"{entry}.memory={InGigabytesIfBare(size)}"),
        ["validators"] = Count(NodeRole.Validator),
        ["business"] = Count(NodeRole.Business),
        ["clients"] = Key("workload.client.protocol"),
        ["signatures"] = Key("crypto.scheme"),
        ["accounts"] = Key("workload.accounts.count"),
        ["queries"] = Key("workload.queries.perTransaction"),
        ["contract"] = (_, time) => [$"workload.mix=[{{name: contract, share: 100%, cpu: {time}}}]"],
    };

    private delegate IEnumerable<string> Translation(LoadedScenario scenario, string value);

    /// <summary>The overrides of a change without an <see cref="Error"/>.</summary>
    public static IEnumerable<string> Settings(LoadedScenario scenario, string word, string value) =>
        Words.GetValueOrDefault(word, Key(word))(scenario, value);

    /// <summary>Why a change has no meaning for any scenario, with a remedy; null if it has one.</summary>
    public static string? Error(string word, string value) => word switch
    {
        "disk" => Unknown(value, [.. NamedDisk.All.Select(disk => disk.Name)]),
        "processor" => File.Exists(value) ? null : Unknown(value, Catalog.BuiltIn.Parts("costs")),
        "rate" or "workload.stages" => "the study searches for the rate; set the planned load with --set",
        "finality" or "thresholds" => "all rows have the same service level; set it with --slo",
        "faults" or "chaos" => "the highest load is found without faults; try them with `run`",
        "organisations" or "regions" or "zones" or "servers" or "retention" =>
            $"this needs another layout; write a scenario with `init --{word}`, and name both files",
        _ when Words.ContainsKey(word) || FixedKeyReading.IsKey(word) => null,
        _ => $"`{word}` is neither a scenario key nor one of {NearestName.List(Words.Keys)}"
            + ((NearestName.Of(word, Words.Keys) ?? FixedKeyReading.KeyMeant(word)) is { } meant ? $"; did you mean `{meant}`?" : ""),
    };

    /// <summary>Why a word is ambiguous in a scenario, or would silently replace a part of its load; null if it suits it.</summary>
    public static string? Misfit(LoadedScenario scenario, string word)
    {
        if (word == "contract" && scenario.Experiment.Workload.Mix is not null)
            return "the scenario has its own kinds of transactions; change one, as in workload.mix[0].cpu=20us";
        NodeRole? counted = word switch { "validators" => NodeRole.Validator, "business" => NodeRole.Business, _ => null };
        return counted is null || Entries(scenario, container => container.Role == counted).Count() == 1 ? null
            : $"`{word}` needs exactly one entry with that role; name the entry, as in deployment.containers[0].count=2";
    }

    /// <summary>The keys of those entries of <c>deployment.containers</c> whose containers meet a condition.</summary>
    public static IEnumerable<string> Entries(LoadedScenario scenario, Func<Container, bool> condition)
    {
        int first = 0;
        foreach ((int entry, int count) in scenario.Reading.ContainerGroups.Index())
        {
            if (count > 0 && condition(scenario.Experiment.Deployment.Containers[first]))
                yield return FormattableString.Invariant($"deployment.containers[{entry}]");
            first += count;
        }
    }

    /// <summary>The overrides that give every disk of a scenario the speed of a named one. Sizes stay as they are.</summary>
    public static IEnumerable<string> Disks(LoadedScenario scenario, NamedDisk disk)
    {
        IEnumerable<string> hosts = from host in scenario.Experiment.Deployment.Hosts.Index()
                                    where host.Item.Disk is not null
                                    select FormattableString.Invariant($"deployment.hosts[{host.Index}].disk");
        IEnumerable<string> volumes = Entries(scenario, container => container.Volume is not null).Select(entry => $"{entry}.volume");
        return hosts.Concat(volumes).SelectMany(disk.At).Concat(disk.InCosts());
    }

    private static Translation Key(string path) => (_, value) => [$"{path}={value}"];

    private static Translation Count(NodeRole role) =>
        (scenario, count) => Entries(scenario, container => container.Role == role).Select(entry => $"{entry}.count={count}");

    private static string InGigabytesIfBare(string size) => char.IsAsciiDigit(size[^1]) ? $"{size}GB" : size;

    private static string? Unknown(string name, IReadOnlyList<string> names) =>
        names.Contains(name) ? null : $"one of {NearestName.List(names)} was expected{NearestName.Hint(name, names)}";

    /// <summary>A cost table also describes a disk, which must not change with the processor. A resolved scenario has each cost on one
    /// line.</summary>
    private static IEnumerable<string> DiskCosts(LoadedScenario scenario) =>
        from line in scenario.Reading.ResolvedYaml.Split('\n').SkipWhile(line => line != "costs:").Skip(1).TakeWhile(l => l.StartsWith(' '))
        where line.StartsWith("  disk", StringComparison.Ordinal) || line.StartsWith("  hostPerRead", StringComparison.Ordinal)
            || line.StartsWith("  hostPerWritten", StringComparison.Ordinal)
        select $"costs.{string.Join('=', line.Split(':', 2, StringSplitOptions.TrimEntries))}";
}
