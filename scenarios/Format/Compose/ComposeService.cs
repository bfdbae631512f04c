using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Compose;

/// <summary>A service of a Compose project, with its replicas, CPU and memory as numbers.</summary>
internal sealed partial class ComposeService
{
    private const double CoresMax = 4_096;
    private const double DefaultPeriodMicroseconds = 100_000;

    private readonly List<string> _remarks;

    /// <summary>Reads a service, and adds to the remarks which of its numbers are unknown or contradict each other.</summary>
    /// <exception cref="ComposeException">A number is invalid.</exception>
    public ComposeService(string name, ComposeNode node, List<string> remarks)
    {
        (Name, Node, _remarks) = (name, node, remarks);
        Replicas = Find("deploy.mode")?.Text == "global" ? null
            : (Find("deploy.replicas") ?? Find("scale")) is null ? 1 : (int?)OneOf("deploy.replicas", "scale", Count);
        double? quota = Microseconds("cpu_quota") / (Microseconds("cpu_period") ?? DefaultPeriodMicroseconds);
        // Each of these is a limit, so the lowest holds.
        Cores = new[] { OneOf("deploy.resources.limits.cpus", "cpus", Cpus), quota, Cpus("cpu_count"), CpuSet() }.Min();
        ReservedCores = Cpus("deploy.resources.reservations.cpus");
        Memory = OneOf("deploy.resources.limits.memory", "mem_limit", Bytes) is { } limit ? new ByteCount((long)limit) : null;
        ReservedMemory = OneOf("deploy.resources.reservations.memory", "mem_reservation", Bytes) is { } reserved
            ? new ByteCount((long)reserved) : null;
        Words = [.. new[] { "entrypoint", "command" }.SelectMany(key => node[key]?.AsList ?? []).SelectMany(part => Split(part.Text))];
    }

    public string Name { get; }

    public ComposeNode Node { get; }

    /// <summary>The number of containers; null if the files do not tell.</summary>
    public int? Replicas { get; }

    /// <summary>The CPU limit; null for none.</summary>
    public double? Cores { get; }

    public double? ReservedCores { get; }

    /// <summary>The memory limit; null for none.</summary>
    public ByteCount? Memory { get; }

    public ByteCount? ReservedMemory { get; }

    /// <summary>The words of the entry point and the command, also of a script for a shell.</summary>
    public IReadOnlyList<string> Words { get; }

    /// <summary>The variables of the container.</summary>
    public IEnumerable<KeyValuePair<string, ComposeNode>> Environment => Node["environment"]?.Present ?? [];

    /// <summary>The flags of the command, each with the value after its <c>=</c> or else with the next word.</summary>
    public IEnumerable<(string Name, string Value)> Flags => Words.Index()
        .Where(w => w.Item.StartsWith('-') && (w.Index == 0 || Words[w.Index - 1].Contains('=') || !SecretName.Matches(Words[w.Index - 1])))
        .Select(w => w.Item.Split('=', 2) is [var name, var value]
            ? (name, value.Length > 0 ? value : After(w.Index)) : (w.Item, After(w.Index)));

    /// <summary>The words of a command line, without quotes.</summary>
    public static string[] Split(string? line) =>
        line?.Split([' ', '\t', '\n', '"', '\'', ';'], StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>The value at a path of keys with dots between them; null if there is none.</summary>
    public ComposeNode? Find(string path) => path.Split('.').Aggregate((ComposeNode?)Node, (node, key) => node?[key]);

    private string After(int index) => index + 1 < Words.Count && !Words[index + 1].StartsWith('-') ? Words[index + 1] : "";

    private double? OneOf(string key, string olderKey, Func<string, double?> read)
    {
        (double? value, double? older) = (read(key), read(olderKey));
        if (value is not null && older is not null && value != older)
            _remarks.Add($"{Name}: {key} and {olderKey} differ; that the first holds is a guess.");
        return value ?? older;
    }

    private double? Count(string key) => Read(key, $"a whole number from 0 to the limit of {ComposeBudget.ReplicasMax}",
        text => Number(text) is >= 0 and <= ComposeBudget.ReplicasMax and var count && double.IsInteger(count) ? count : null);

    private double? Cpus(string key) =>
        Limit(Read(key, $"a number from 0 to {CoresMax}", text => Number(text) is >= 0 and <= CoresMax and var cores ? cores : null));

    private double? Microseconds(string key) => Limit(Read(key, "microseconds, or a time such as 50ms,", text =>
        Quantity().Match(text) is { Success: true } time ? Number(time.Groups["number"].Value)
            * time.Groups["unit"].Value switch { "" or "us" => 1, "ms" => 1e3, "s" => 1e6, _ => (double?)null } : null));

    /// <summary>Reads a size of Docker, whose units are all powers of 1024.</summary>
    private double? Bytes(string key) => Limit(Read(key, "a size such as 512m or 2g", text =>
    {
        Match size = Quantity().Match(text);
        string unit = size.Groups["unit"].Value.ToLowerInvariant();
        int power = unit is "" or "b" ? 0 : unit[1..] is "" or "b" or "i" or "ib" ? "kmgtp".IndexOf(unit[0]) + 1 : 0;
        return power == 0 && unit is not ("" or "b") ? null : Number(size.Groups["number"].Value) * (1L << (10 * power));
    }));

    private double? CpuSet() => Read("cpuset", "a set of CPUs such as 0-3,8", text =>
    {
        bool[] used = new bool[(int)CoresMax];
        foreach (string range in text.Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            string[] ends = range.Split('-');
            if (ends.Length > 2 || !int.TryParse(ends[0], out int first) || !int.TryParse(ends[^1], out int last)
                || first > last || last >= used.Length)
                return null;
            Array.Fill(used, true, first, last - first + 1);
        }
        return used.AsSpan().Count(true) is > 0 and var count ? count : null;
    });

    private double? Read(string key, string expected, Func<string, double?> parse)
    {
        if (Find(key) is not { } node)
            return null;
        string text = node.Needed($"services.{Name}.{key}").Trim();
        if (text.Length > 0 && parse(text) is { } value)
            return value;
        if (node.Unset is not null)
            _remarks.Add($"The variable {node.Unset} is not set in the environment or in .env, so {key} is a guess.");
        else if (text.Length > 0)
            throw node.At.Error($"services.{Name}.{key}", $"{expected} was expected");
        return null;
    }

    /// <summary>To Docker, 0 and -1 mean no limit.</summary>
    private static double? Limit(double? value) => value > 0 ? value : null;

    private static double? Number(string text) =>
        double.TryParse(text.Replace("_", ""), NumberStyles.Float, CultureInfo.InvariantCulture, out double value) && double.IsFinite(value)
            ? value : null;

    [GeneratedRegex(@"^(?<number>-1|[0-9.][0-9._]{0,24}([eE]\+?[0-9]{1,2})?) ?(?<unit>[a-zA-Z]{0,3})$",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Quantity();
}
