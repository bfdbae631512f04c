using System.Text.Json.Nodes;
using Aurigraph.Calibration.CostTables;
using Aurigraph.Measurement;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Hosts.Links;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Calibration.Calibrating;

/// <summary>Writes a <see cref="ClusterCalibration"/> for people and for programs.</summary>
public static class ClusterCalibrationText
{
    /// <summary>The measurements as keys of a scenario, in YAML.</summary>
    /// <param name="measured">The measurements.</param>
    /// <param name="costs">The cost table of the slowest host, as a scenario names it; null to scale the reference costs instead.</param>
    public static IEnumerable<string> Keys(ClusterCalibration measured, string? costs)
    {
        yield return "deployment:";
        yield return "  hosts:";
        foreach (CalibratedHost host in measured.Hosts)
        {
            yield return PrintableText.Of(Invariant($"    # {host.Machine.Environment.Cpu}; core speed {host.Speed.CoreSpeed:0.00}"));
            yield return Invariant($"    - {{ id: {host.Machine.Id}, cores: {host.Machine.Environment.Cores}, ")
                + Invariant($"memory: {host.Machine.Memory / 1_000_000}MB")
                + (measured.Links.Pairs.Count == 0 ? "" : $", nic: {measured.Links.NicOf(host.Machine.Id!)}")
                + (host.Costs is { } all ? $", {DiskSettings.Host(all.Result)} }}" : " }");
        }
        foreach (string line in Network(measured))
            yield return line;
        yield return $"# All hosts of a scenario have the same costs. These are of {measured.Slowest.Machine.Id}, the slowest.";
        IEnumerable<string> speed = costs is null ? CalibrationText.Lines(measured.Slowest.Speed, CostTableFile.Reference).Skip(1)
            : [$"costs: {YamlString.Quoted(costs)}"];
        foreach (string line in speed)
            yield return line;
    }

    /// <summary>Sentences on why the figures may mislead.</summary>
    public static IEnumerable<string> Warnings(ClusterCalibration measured) =>
    [
        .. HostFit.Shared(measured.Hosts.Select(h => h.Machine)).Select(w => w.Text),
        .. measured.Hosts.DistinctBy(h => h.Machine.Hardware)
            .SelectMany(h => (h.Costs?.Warnings ?? []).Select(w => $"Host {h.Machine.Id}: {w}")),
    ];

    /// <summary>The measurements as JSON.</summary>
    public static JsonObject Document(ClusterCalibration measured) => new()
    {
        ["schema"] = "aurigraph.sim/cluster-calibration/1",
        ["hosts"] = new JsonArray([.. measured.Hosts.Select(Of)]),
        ["links"] = new JsonArray([.. measured.Links.Pairs.Select(p => new JsonObject
        {
            ["from"] = p.From, ["to"] = p.To, ["latencyMs"] = p.Link.LatencyMs, ["bitsPerSecond"] = p.Link.BitsPerSecond,
        })]),
        ["slowest"] = measured.Slowest.Machine.Id,
        ["warnings"] = new JsonArray([.. Warnings(measured).Select(w => JsonValue.Create(w))]),
    };

    private static JsonObject Of(CalibratedHost host)
    {
        MachineEnvironment machine = host.Machine.Environment;
        return new JsonObject
        {
            ["id"] = host.Machine.Id,
            ["address"] = host.Machine.Address,
            ["cpu"] = machine.Cpu,
            ["cores"] = machine.Cores,
            ["memory"] = host.Machine.Memory,
            ["coreSpeed"] = host.Speed.CoreSpeed,
            ["cryptoSpeed"] = host.Speed.CryptoSpeed,
            ["calibration"] = host.Costs is not { } costs ? null : JsonNode.Parse(CalibrationDocument.Text(
                costs.Result, costs.Table(CalibratedTable.DefaultName, machine), "", costs.Notes, costs.Warnings)),
        };
    }

    private static IEnumerable<string> Network(ClusterCalibration measured)
    {
        if (measured.Links.Pairs.Count == 0)
            yield break;
        (string usual, IReadOnlyList<string> links) = measured.Links.Network(MeasuredLinks.RegionOf);
        yield return "network:";
        yield return $"  default: {usual} # The mean of the {Counted.Of(measured.Links.Pairs.Count, "pair")}, one way.";
        yield return $"  # For the links to apply, give the containers of each host their region, such as "
            + $"`region: {MeasuredLinks.RegionOf(measured.Hosts[0].Machine.Id!)}`.";
        yield return $"  regions: [{string.Join(", ", measured.Hosts.Select(h => MeasuredLinks.RegionOf(h.Machine.Id!)))}]";
        yield return "  links:";
        foreach (string link in links)
            yield return $"    - {link}";
    }
}
