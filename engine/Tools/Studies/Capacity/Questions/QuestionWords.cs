using System.Globalization;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>Translates the short words of a question into overrides. A word changes only what it names, but also all that this implies. Any
/// other word is a scenario key. Pure.</summary>
internal static class QuestionWords
{
    /// <summary>Far more containers or nodes than a scenario can have. It keeps a slip of the finger from taking all memory.</summary>
    private const int CountMax = 100_000;

    private static readonly OrderedDictionary<string, string> Stores = new(StringComparer.Ordinal)
    {
        ["rocksdb"] = "storage.engine=rocksdb",
        ["leveldb"] = "storage.engine=leveldb",
        ["memory"] = "storage.state=memory",
    };

    private static readonly OrderedDictionary<string, Translation> Words = new(StringComparer.Ordinal)
    {
        ["disk"] = (scenario, name) => Disks(scenario, NamedDisk.All.First(disk => disk.Name == name)),
        ["processor"] = Processor,
        ["network"] = NetworkWords.Network,
        ["regions"] = (scenario, count) => NetworkWords.Regions(scenario, Number(count)),
        ["cores"] = (_, cores) => [$"{LayoutWords.List}[*].cores={cores}"],
        ["memory"] = (_, size) => [$"{LayoutWords.List}[*].memory={InGigabytesIfBare(size)}"],
        ["validators"] = Count(NodeRole.Validator),
        ["validator-nodes"] = (scenario, count) => LayoutWords.ValidatorNodes(scenario, Number(count)),
        ["business"] = Count(NodeRole.Business),
        ["clients"] = (_, protocol) => [$"workload.client.protocol={protocol}"],
        ["signatures"] = (_, scheme) => [$"crypto.scheme={scheme}"],
        ["accounts"] = (_, count) => [$"workload.accounts.count={count}"],
        ["queries"] = (_, count) => [$"workload.queries.perTransaction={count}"],
        ["contract"] = Contract,
        ["records"] = Records,
        ["store"] = (_, name) => [Stores[name]],
    };

    private delegate IEnumerable<string> Translation(LoadedScenario scenario, string value);

    /// <summary>The values of the word <c>store</c>.</summary>
    public static IReadOnlyList<string> StoreNames => Stores.Keys;

    /// <summary>Whether a word is a scenario key, and none of the short ones.</summary>
    public static bool IsKey(string word) => !Words.ContainsKey(word);

    /// <summary>The overrides of a change without an <see cref="Error"/>.</summary>
    /// <exception cref="QuestionException">The change does not suit the scenario.</exception>
    public static string[] Settings(LoadedScenario scenario, string word, string value) =>
        IsKey(word) ? [$"{Everywhere(scenario, word)}={value}"] : [.. Words[word](scenario, value)];

    /// <summary>Why a change has no meaning for any scenario, with a remedy; null if it has one.</summary>
    /// <param name="word">A short word, or a scenario key.</param>
    /// <param name="value">Its value; not empty.</param>
    /// <param name="isClosed">Whether the value must not name a file.</param>
    public static string? Error(string word, string value, bool isClosed) => word switch
    {
        "disk" => Unknown(value, [.. NamedDisk.All.Select(disk => disk.Name)]),
        "processor" => !isClosed && File.Exists(value) ? null : Unknown(value, Catalog.BuiltIn.Parts("costs")),
        "store" => Unknown(value, StoreNames),
        "regions" or "validators" or "validator-nodes" or "business" => NoNumber(value, CountMax),
        "rate" or "workload.stages" => "the study searches for the rate; set the planned load with --set",
        "finality" or "thresholds" => "all rows have the same service level; set it with --slo",
        "faults" or "chaos" => "the highest load is found without faults; try them with `run`",
        "organisations" or "zones" or "servers" or "retention" =>
            $"this needs another layout; write a scenario with `init --{word}`, and name both files",
        _ when Words.ContainsKey(word) || FixedKeyReading.IsKey(word) => null,
        _ => $"`{word}` is neither a scenario key nor one of {NearestName.List(Words.Keys)}"
            + ((NearestName.Of(word, Words.Keys) ?? FixedKeyReading.KeyMeant(word)) is { } meant ? $"; did you mean `{meant}`?" : ""),
    };

    /// <summary>A named disk is certain, also in a figure that it shares with the scenario's guess.</summary>
    private static IEnumerable<string> Disks(LoadedScenario scenario, NamedDisk disk) =>
    [
        .. DesignFile.Nominal(scenario, path => UnknownCosts.IsOfDisk(path) && !path.EndsWith(".size", StringComparison.Ordinal)),
        .. DesignFile.Of(scenario).Apply(Upgrade.Disks(_ => disk.Model)).Select(change => change.Setting),
    ];

    /// <summary>Containers may have their own value for a key of the whole scenario, which would otherwise stay.</summary>
    private static string Everywhere(LoadedScenario scenario, string key)
    {
        bool IsIn(string entry) => new StatedKeys(entry).Value(key) is not null;
        bool mayBeOwn = key.Contains('.', StringComparison.Ordinal) && FixedKeyReading.IsKey($"{LayoutWords.List}[0].{key}");
        return mayBeOwn && new StatedKeys(scenario.Reading.ResolvedYaml).Items(LayoutWords.List).Any(IsIn)
            ? $"{LayoutWords.List}[*].{key}" : key;
    }

    private static Translation Count(NodeRole role) => (scenario, count) => scenario.Experiment.Deployment.Nodes(role).Any()
        ? LayoutWords.Count(scenario, role, Number(count))
        : throw new QuestionException($"the scenario has no containers of that role to copy; add one to `{LayoutWords.List}`");

    private static IEnumerable<string> Contract(LoadedScenario scenario, string time) => scenario.Experiment.Workload.Mix is null
        ? [$"workload.mix=[{{name: contract, share: 100%, cpu: {time}}}]"]
        : throw new QuestionException("the scenario has its own kinds of transactions; change one, as in workload.mix[0].cpu=20us");

    /// <summary>A load that has records gets another size of them. In any other, each transaction creates one.</summary>
    private static IEnumerable<string> Records(LoadedScenario scenario, string size)
    {
        if (scenario.Experiment.OwnApplication() is not null)
            throw new QuestionException("your application decides which records it writes; ask for workload.records.existing instead");
        string created = $"{{creates: 1, size: {size}}}";
        if (scenario.Experiment.Workload.Mix is not { Kinds: var kinds })
            return [$"workload.mix=[{{name: record, share: 100%, records: {created}}}]"];
        int[] withRecords = [.. kinds.Index().Where(kind => kind.Item.Records.Named > 0).Select(kind => kind.Index)];
        return withRecords.Length == 0 ? [$"workload.mix[*].records={created}"]
            : withRecords.Select(kind => FormattableString.Invariant($"workload.mix[{kind}].records.size={size}"));
    }

    /// <summary>A cost table also describes a disk, which must not change with the processor. Nor must the scenario's own costs.</summary>
    private static IEnumerable<string> Processor(LoadedScenario scenario, string table)
    {
        static bool IsOfDisk(string key) =>
            key.StartsWith("disk", StringComparison.Ordinal) || key is "hostPerRead" or "hostPerWrittenByte";
        IReadOnlyList<(string Key, string Value)> costs = new StatedKeys(scenario.Reading.ResolvedYaml).Entries("costs");
        string[] own = [.. OwnCosts(scenario, costs)];
        IEnumerable<string> kept =
            costs.Where(cost => IsOfDisk(cost.Key) || own.Contains(cost.Key)).Select(c => $"costs.{c.Key}={c.Value}");
        return [$"costs={table}", "machine.coreSpeed=1", "machine.cryptoSpeed=1", .. kept];
    }

    /// <summary>The keys that a scenario sets on top of a table. An override has written the whole table into the scenario, with its name.
    /// If that is not a table of the catalog, it was measured, and all of it belongs to the old processor.</summary>
    private static IEnumerable<string> OwnCosts(LoadedScenario scenario, IReadOnlyList<(string Key, string Value)> costs)
    {
        var stated = new StatedKeys(scenario.Reading.OwnYaml);
        if (stated.Value("costs.name") is not { } name)
            return stated.Value("costs.date") is null ? stated.Entries("costs").Select(cost => cost.Key) : [];
        return !Catalog.BuiltIn.Parts("costs").Contains(name) || DesignFile.Read(scenario, [$"costs={name}"]) is not { IsValid: true } plain
            ? [] : costs.Except(new StatedKeys(plain.ResolvedYaml).Entries("costs")).Select(cost => cost.Key);
    }

    private static int Number(string text) => int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture);

    private static string? NoNumber(string text, int most) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number >= 1 && number <= most ? null
            : $"a whole number from 1 to {NumberFormat.Count(most)} was expected";

    private static string InGigabytesIfBare(string size) => char.IsAsciiDigit(size[^1]) ? $"{size}GB" : size;

    private static string? Unknown(string name, IReadOnlyList<string> names) =>
        names.Contains(name) ? null : $"one of {NearestName.List(names)} was expected{NearestName.Hint(name, names)}";
}
