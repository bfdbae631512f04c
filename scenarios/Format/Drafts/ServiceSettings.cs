using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Compose;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>What the variables and flags of a service can set. Sizes are in bytes, times in milliseconds.</summary>
internal enum NodeSetting { Nodes, Threads, BatchSize, Cache, WriteBuffer, Heap, BatchDelay, Election, ElectionMax, Heartbeat }

/// <summary>The value of a setting.</summary>
/// <param name="Value">A count, bytes or milliseconds.</param>
/// <param name="Source">The variable or flag, or why the value is a guess.</param>
/// <param name="IsGuess">Whether its unit or meaning is a guess.</param>
internal sealed record SettingValue(double Value, string Source, bool IsGuess);

/// <summary>Reads the settings of a node from the variables, flags and Java options of its service.</summary>
internal sealed partial class ServiceSettings
{
    /// <summary>Words that may stand before the name of a setting. Others, as in <c>REDIS_CACHE_SIZE</c>, make it another's.</summary>
    private static readonly string[] Prefixes =
    [
        "aurigraph", "app", "ledger", "node", "validator", "business", "slim", "consensus", "raft", "hyperraft", "etcd", "cfg", "orderer",
        "general", "leveldb", "rocksdb", "storage", "state", "block", "tx", "transaction", "max", "num",
    ];

    private static readonly Dictionary<string, NodeSetting> Names = new (NodeSetting Setting, string Names)[]
    {
        (NodeSetting.Nodes, "nodespercontainer validatorspercontainer containernodes"),
        (NodeSetting.Threads, "threads threadcount threadpool threadpoolsize threadpoolmax threadpoolmaxsize workerthreads"),
        (NodeSetting.BatchSize, "batchsize batchsizemax batchmaxsize batchmaxtransactions batchsizemaxmessagecount"),
        (NodeSetting.Cache, "cache cachesize"),
        (NodeSetting.WriteBuffer, "writebuffer writebuffersize"),
        (NodeSetting.Heap, "heap heapsize heapmax javaheap jvmheap javamaxheap"),
        (NodeSetting.BatchDelay, "batchtimeout batchdelay batchmaxdelay batchinterval"),
        (NodeSetting.Election, "electiontimeout electiontimeoutmin minelectiontimeout consensustimeout"),
        (NodeSetting.ElectionMax, "electiontimeoutmax maxelectiontimeout"),
        (NodeSetting.Heartbeat, "heartbeat heartbeatinterval heartbeatperiod"),
    }.SelectMany(s => s.Names.Split(' ').Select(name => KeyValuePair.Create(name, s.Setting))).ToDictionary();

    private static readonly Dictionary<string, double> Counts = new() { [""] = 1, ["k"] = 1e3, ["m"] = 1e6 };

    private static readonly Dictionary<string, double> Sizes = new()
    {
        ["b"] = 1, ["bytes"] = 1, ["kb"] = 1e3, ["mb"] = 1e6, ["gb"] = 1e9, ["k"] = 1 << 10, ["m"] = 1 << 20, ["g"] = 1 << 30,
        ["ki"] = 1 << 10, ["mi"] = 1 << 20, ["gi"] = 1 << 30, ["kib"] = 1 << 10, ["mib"] = 1 << 20, ["gib"] = 1 << 30,
    };

    private static readonly Dictionary<string, double> Times =
        DurationText.Names.ToDictionary(unit => unit.Name, unit => unit.Nanoseconds / 1e6, StringComparer.Ordinal);

    private readonly Dictionary<NodeSetting, SettingValue> _values = [];
    private readonly List<string> _unread = [];
    private readonly HashSet<string> _prefixes;
    private readonly double _memory;

    /// <summary>Reads a service. Flags win over variables.</summary>
    /// <exception cref="ComposeException">A setting needs a variable that is not set.</exception>
    public ServiceSettings(ComposeService service)
    {
        string[] image = ServiceRoles.WordsOf(ServiceRoles.ImageOf(service));
        _prefixes = [.. Prefixes, .. image];
        _memory = service.Memory?.Bytes ?? 4e9;
        IsEtcd = image.Contains("etcd");
        foreach ((string name, ComposeNode value) in service.Environment)
        {
            string[] words = ServiceRoles.WordsOf(name);
            if (words is [.., "opts" or "options" or "args"] or [.., "opts", "append"] && !SecretName.Matches(name)
                && ReadJava(ComposeService.Split(value.Text)))
                continue;
            if (words is [.., "node", "ids"] && value.Text?.Split(',', StringSplitOptions.RemoveEmptyEntries) is { Length: > 1 } ids)
                _values.TryAdd(NodeSetting.Nodes, new(ids.Length, name, IsGuess: true));
            // A line of an unquoted key in base64 looks like a variable without a value.
            else if (!Read(name, () => value.Needed($"services.{service.Name}.environment.{name}"))
                && (value.Text?.Trim('=').Length > 0 || !name.Any(char.IsLower)))
                _unread.Add(name);
        }
        _ = ReadJava(service.Words);
        foreach ((string name, string value) in service.Flags.Where(f => f.Name is not ['-', 'X' or 'D', ..]))
        {
            // After a single dash, a password may follow the letter of its flag.
            if (!Read(name, () => value) && name is ['-', '-', _, ..] && name.All(c => char.IsAsciiLetterOrDigit(c) || "-._".Contains(c)))
                _unread.Add(name);
        }
    }

    /// <summary>Whether the service is etcd, whose times are in milliseconds.</summary>
    public bool IsEtcd { get; }

    /// <summary>Names of the variables and flags that were not read.</summary>
    public IReadOnlyList<string> Unread => _unread;

    /// <summary>The value of a setting; null if the service has none.</summary>
    public SettingValue? this[NodeSetting setting] => _values.GetValueOrDefault(setting);

    private bool ReadJava(IEnumerable<string> words)
    {
        bool hasRead = false;
        foreach (string word in words)
        {
            if (word.StartsWith("-Xmx", StringComparison.Ordinal))
                hasRead |= Set(NodeSetting.Heap, "-Xmx", word[4..], "b");
            else if (word.StartsWith("-D", StringComparison.Ordinal) && word[2..].Split('=', 2) is [var name, var value])
                hasRead |= Read(name, () => value);
        }
        return hasRead;
    }

    private bool Read(string name, Func<string> value)
    {
        if (name.Length > 100 || SecretName.Matches(name))
            return false;
        string[] words = ServiceRoles.WordsOf(name);
        string unit = words is [_, .., var last] && (Sizes.ContainsKey(last) || Times.ContainsKey(last)) ? last : "";
        int end = words.Length - (unit.Length > 0 ? 1 : 0);
        for (int start = 0; start < end && (start == 0 || _prefixes.Contains(words[start - 1])); start++)
        {
            if (Names.TryGetValue(string.Concat(words[start..end]), out NodeSetting setting))
                return (setting == NodeSetting.BatchSize || !words.Intersect(["tx", "transaction"]).Any())
                    && Set(setting, name, value(), unit);
        }
        return ServiceRoles.TellsRole(name);
    }

    private bool Set(NodeSetting setting, string name, string text, string unitOfName)
    {
        if (Quantity().Match(text.Trim().Trim('"', '\'')) is not { Success: true } match)
            return false;
        double number = double.Parse(match.Groups["number"].Value.Replace("_", "").Replace(",", ""), CultureInfo.InvariantCulture);
        string unit = match.Groups["unit"].Value.ToLowerInvariant() is { Length: > 0 } own ? own : unitOfName;
        (Dictionary<string, double> units, string usual, double min, double max) = setting switch
        {
            NodeSetting.Nodes => (Counts, "", 1d, 1e3),
            NodeSetting.Threads => (Counts, "", 1d, 65_536d),
            NodeSetting.BatchSize => (Counts, "", 1d, 1e8),
            NodeSetting.Cache or NodeSetting.WriteBuffer or NodeSetting.Heap => (Sizes, number < 1e6 ? "mb" : "b", 0d, 1e12),
            _ => (Times, "ms", setting == NodeSetting.BatchDelay ? 0d : 0.001, 3.6e6),
        };
        if (!units.TryGetValue(unit.Length > 0 ? unit : usual, out double factor) || number * factor < min || number * factor > max
            || (units == Counts && !double.IsInteger(number * factor)))
            return false;
        SettingValue read = new(number * factor, name, IsGuess: unit.Length == 0 && units != Counts && !(IsEtcd && units == Times));
        // Without a unit, a size beyond the container is a number of entries.
        if (read.IsGuess && units == Sizes && setting != NodeSetting.Heap && read.Value > _memory)
            return false;
        if (this[setting] is { } earlier && earlier.Value != read.Value)
        {
            if (Rank(earlier) < Rank(read))
                return false;
            _unread.Add(earlier.Source);
        }
        _values[setting] = read;
        return true;
    }

    /// <summary>Of two names for one setting the lower wins: a flag, then a sure value, then the more general name.</summary>
    private static int Rank(SettingValue value) => value.Source.StartsWith('-') ? 0 : (value.IsGuess ? 100 : 1)
        + ServiceRoles.WordsOf(value.Source).Count(w => w != "aurigraph" && Prefixes.Contains(w));

    [GeneratedRegex(@"^(?<number>([1-9][0-9]{0,2}([,_][0-9]{3}){1,4}|[0-9]{1,15})(\.[0-9]{1,9})?) ?(?<unit>[a-zA-Z]{0,7})$",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Quantity();
}
