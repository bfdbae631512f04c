using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>What a search for designs must respect, beside its target.</summary>
public sealed partial record PlanRules
{
    /// <summary>Nothing is fixed, prices are guessed, and a design is as tolerant as the scenario.</summary>
    public static PlanRules Default { get; } = new();

    /// <summary>A design carries the target after the loss of any one of these. Null if it must tolerate as many losses as the scenario,
    /// whatever load it then carries.</summary>
    public LossUnit? Survive { get; init; }

    /// <summary>Scenario keys that keep their values, with all keys below them. <c>[*]</c> stands for every item of a list.</summary>
    public IReadOnlyList<string> Fixed { get; init; } = [];

    /// <summary>How long a design must hold; null to look 48 hours ahead and only report it.</summary>
    public Duration? Horizon { get; init; }

    /// <summary>The added records at the start of the load, if the designs already have those of the horizon; otherwise null.</summary>
    public long? AddedRecordsAtStart { get; init; }

    /// <summary>The prices.</summary>
    public PriceTable Prices { get; init; } = PriceTable.Reference;

    /// <summary>The machines of a recommendation; null to build them from the parts of <see cref="Prices"/>.</summary>
    public MachineList? Machines { get; init; }

    /// <summary>What a design must not give up.</summary>
    public IReadOnlyList<Safeguard> Kept { get; init; } = [];

    /// <summary>The share of the draws in which a recommendation meets the target; above 0 and at most 1.</summary>
    public double Confidence { get; init; } = 0.9;

    /// <summary>The share of any resource that a recommendation uses at most; above 0 and at most 1.</summary>
    public double UtilisationMax { get; init; } = 0.8;

    /// <summary>Whether the search is for a recommendation, which is ranked by its whole bill.</summary>
    public bool IsForOrder { get; init; }

    /// <summary>When it is cancelled, a search ends with the best design so far.</summary>
    [field: JsonIgnore]
    public CancellationToken Deadline { get; init; }

    /// <summary>The time for which the disks of a bill have room: the stated horizon, or else 30 days or a longer
    /// <see cref="Horizons.Ageing.HorizonMin"/>.</summary>
    public Duration HorizonOfBill(ExperimentDefinition scenario) =>
        Horizon ?? Duration.Max(Duration.FromSeconds(30 * 86_400), Horizons.Ageing.HorizonMin(scenario));

    /// <summary>Whether the host with an index is a server that the user has: its cores and memory are fixed. With a list of machines,
    /// any fixed figure says so, because a machine is replaced whole.</summary>
    internal bool OwnsHost(int index)
    {
        bool IsFixed(string key) => Fixes($"deployment.hosts[{index}].{key}");
        return Machines is null ? IsFixed("cores") && IsFixed("memory")
            : ((string[])["cores", "memory", "nic", "disk.size", "disk.bandwidth", "disk.syncLatency"]).Any(IsFixed);
    }

    /// <summary>Whether a key keeps its value.</summary>
    /// <param name="path">A key with the indexes of its items, such as <c>deployment.containers[0].cores</c>.</param>
    public bool Fixes(string path) => Fixed.Any(key => Covers(key, path));

    /// <summary>Whether a fixed key includes another. A key of <c>storage</c> includes that of each container, and the NIC and the disk
    /// of all machines include those of each host.</summary>
    /// <param name="key">The fixed key.</param>
    /// <param name="path">A key with the indexes of its items.</param>
    public static bool Covers(string key, string path)
    {
        string general = Index().Replace(path, "[*]");
        string shared = general switch
        {
            "deployment.hosts[*].nic" => "network.nic",
            "deployment.hosts[*].disk.bandwidth" => "costs.diskBandwidth",
            "deployment.hosts[*].disk.syncLatency" => "costs.diskSyncLatency",
            _ => general.Replace("deployment.containers[*].storage.", "storage.", StringComparison.Ordinal),
        };
        string wanted = key.Replace("[]", "[*]", StringComparison.Ordinal);
        return new[] { path, general, shared }.Any(p => p.StartsWith(wanted, StringComparison.Ordinal)
            && (p.Length == wanted.Length || p[wanted.Length] is '.' or '['));
    }

    /// <summary>A key without the indexes of its items: <c>deployment.containers[].cores</c>.</summary>
    public static string WithoutIndexes(string key) => Index().Replace(key, "[]");

    [GeneratedRegex(@"\[(?:\d+|\*)\]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Index();
}
