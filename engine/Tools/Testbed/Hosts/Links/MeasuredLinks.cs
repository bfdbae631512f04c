using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Testbed.Hosts.Links;

/// <summary>The ways between all pairs of hosts, and the keys of a scenario that describe them.</summary>
/// <param name="Pairs">Each pair once.</param>
public sealed record MeasuredLinks(IReadOnlyList<(string From, string To, LinkSample Link)> Pairs)
{
    /// <summary>Guess: a latency differs from the stated one if it is off by this share, and by <see cref="NegligibleMs"/>.</summary>
    private const double Tolerance = 0.25;

    private const double NegligibleMs = 0.5;

    /// <summary>Guess: a pair with less than this share of its NICs' bandwidth is limited by its link.</summary>
    private const double NarrowShare = 0.5;

    /// <summary>The region that stands for a host, because links end at regions.</summary>
    public static string RegionOf(string host) => $"at-{host}";

    /// <summary>The value of a host's <c>nic</c>: the most that any of its ways carried.</summary>
    /// <param name="host">ID of the host.</param>
    /// <param name="slowdown">That of a scale model. It does not slow the real network, so the value cancels it.</param>
    public string NicOf(string host, double slowdown = 1) => Bandwidth(Fastest(host) * slowdown);

    /// <summary>The values of <c>network.default</c> and of the items of <c>network.links</c>. Needs at least one pair.</summary>
    /// <param name="regionOf">The region of each host. Hosts of one region are as far apart as the default says.</param>
    /// <param name="slowdown">See <see cref="NicOf"/>.</param>
    public (string Default, IReadOnlyList<string> Links) Network(Func<string, string> regionOf, double slowdown = 1)
    {
        string Latency(IEnumerable<(string, string, LinkSample Link)> pairs) =>
            Invariant($"latency: {pairs.Average(p => p.Link.LatencyMs) * 1e3 / slowdown:0.#}us");
        ILookup<(string From, string To), (string From, string To, LinkSample Link)> places = Pairs.ToLookup(p =>
            string.CompareOrdinal(regionOf(p.From), regionOf(p.To)) <= 0
                ? (regionOf(p.From), regionOf(p.To)) : (regionOf(p.To), regionOf(p.From)));
        (string, string, LinkSample)[] within = [.. places.Where(p => p.Key.From == p.Key.To).SelectMany(p => p)];
        return ($"{{ {Latency(within.Length > 0 ? within : Pairs)} }}",
        [
            .. places.Where(p => p.Key.From != p.Key.To).Select(p => $"{{ from: {p.Key.From}, to: {p.Key.To}, {Latency(p)}"
                + (p.All(IsNarrow) ? $", bandwidth: {Bandwidth(p.Max(l => l.Link.BitsPerSecond) * slowdown)} }}" : " }")),
        ]);
    }

    /// <summary>The latency from a host to the farthest other one, in milliseconds; null if there is no other.</summary>
    internal double? FarthestMs(string host) => Pairs.Where(p => p.From == host || p.To == host).Max(p => (double?)p.Link.LatencyMs);

    /// <summary>The warning that the real network is not that of an experiment; none if it is close, or if it is emulated.</summary>
    internal Warning[] Differences(ExperimentDefinition experiment)
    {
        if (experiment.Live.EmulateNetwork)
            return [];
        (string From, string To, double Real, double Stated)[] differing =
        [
            .. Pairs.Select(p => (p.From, p.To, Real: p.Link.LatencyMs, Stated: StatedMs(experiment, p.From, p.To)))
                .Where(p => Math.Abs(p.Real - p.Stated) > Math.Max(NegligibleMs, Tolerance * p.Stated))
                .OrderByDescending(p => Math.Abs(p.Real - p.Stated)),
        ];
        return differing is not [var worst, ..] ? [] : [new Warning("live.network-differs",
            $"The real network is not that of the scenario: from {worst.From} to {worst.To} it takes "
            + $"{NumberFormat.Milliseconds(worst.Real)}, not {NumberFormat.Milliseconds(worst.Stated)}. "
            + "The figures are those of the real one. `calibrate --cluster` measures it"
            + (worst.Real < worst.Stated ? "; --emulate-network adds the scenario's." : "."))];
    }

    private static double StatedMs(ExperimentDefinition experiment, string from, string to)
    {
        Container First(string host) => experiment.Deployment.Containers.First(c => c.Host == host);
        return experiment.Network.Between($"{First(from).Nodes[0]}", First(from).Region, $"{First(to).Nodes[0]}", First(to).Region)
            .Latency.Mean.Milliseconds;
    }

    private static string Bandwidth(double? bitsPerSecond) =>
        bitsPerSecond is { } bits ? Invariant($"{Math.Max(0.1, bits / 1e6):0.#}Mbps") : "unlimited";

    private double? Fastest(string host) => Pairs.Where(p => p.From == host || p.To == host).Max(p => p.Link.BitsPerSecond);

    private bool IsNarrow((string From, string To, LinkSample Link) pair) =>
        pair.Link.BitsPerSecond < NarrowShare * Math.Min(Fastest(pair.From) ?? 0, Fastest(pair.To) ?? 0);
}
