using System.Text;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>Translates names and keys of the model into words for readers.</summary>
internal static class CapacityWords
{
    public static string Role(NodeRole role) =>
        role switch { NodeRole.Validator => "validator", NodeRole.Business => "business", _ => "slim" };

    /// <summary>A resource in a sentence. Resources without a name of their own here keep that of their ceiling, with spaces instead of
    /// hyphens.</summary>
    public static string Resource(string resource) => resource switch
    {
        "cpu" or "apply" or "egress" or "ingress" => ResourceName.Of(resource).Label,
        Resources.AdmissionCpu => "admission cores",
        Resources.ValidatorCpu => "validator cores",
        Resources.BusinessCpu => "business cores",
        Resources.SlimCpu => "slim cores",
        Resources.HostCpu => "host cores",
        Resources.DiskBandwidth => "disk",
        Resources.StreamDisk => "business or slim disk",
        Resources.StoreReads => "store reads",
        Resources.StoreMerging => "store compaction",
        "none" or "" => "none found",
        _ =>
            string.Join(' ', resource.Split('-').Select(word => word is "cpu" or "nic" or "tcp" or "rtt" ? word.ToUpperInvariant() : word)),
    };

    /// <summary>Explains the mark of <see cref="Ceiling"/>.</summary>
    public const string Marked = "* does not limit commits: above it, business or slim nodes fall behind";

    /// <summary>The resource of a ceiling as a label, with a mark if the ceiling does not limit commits.</summary>
    public static string Ceiling(Ceiling ceiling) => Capital(Resource(ceiling.Resource)) + (ceiling.BoundsCommits ? "" : "*");

    /// <summary>The bottleneck in a sentence: "host cores", "disk and apply lane".</summary>
    public static string Limit(KneeLimit limit) => limit.Kind switch
    {
        LimitKind.Resource => string.Join(" and ", limit.Resources.Select(r => Resource(r.Resource))),
        LimitKind.ServiceLevel => "service level",
        _ => "not proved",
    };

    /// <summary>Groups resources under the short names that runs use for their busiest resource. Other resources keep the name of their
    /// ceiling.</summary>
    public static string Coarse(string resource) => resource switch
    {
        Resources.VerificationCpu or Resources.AdmissionCpu or Resources.ValidatorCpu or Resources.BusinessCpu or Resources.SlimCpu
            or Resources.Quota or Resources.HostCpu => "cpu",
        Resources.LeaderEgress or Resources.OriginEgress or Resources.StreamEgress or Resources.HostEgress => "egress",
        Resources.LeaderIngress or Resources.ValidatorIngress or Resources.StreamIngress or Resources.HostIngress => "ingress",
        Resources.DiskBandwidth => "disk",
        Resources.Window or Resources.AppendWindow or Resources.BodyWindow or Resources.InFlightCap or Resources.Uncommitted => "window",
        _ => resource,
    };

    /// <summary>The text with a capital first letter.</summary>
    public static string Capital(string text) => text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>A camel-case key as words: <c>applyPerTransaction</c> becomes "Apply per transaction".</summary>
    public static string Key(string key)
    {
        StringBuilder words = new();
        foreach (char c in key)
        {
            if (char.IsAsciiLetterUpper(c))
                words.Append(' ').Append(char.ToLowerInvariant(c));
            else
                words.Append(c is '.' or '-' ? ' ' : c);
        }
        return Capital(words.ToString());
    }

    /// <summary>An uncertain input in a sentence, see <see cref="Input(string, string)"/>.</summary>
    public static string Input(UncertainInput input) => Input(input.Path, input.Owner);

    /// <summary>A key in a sentence: <c>costs.diskReadLatency</c> becomes "disk read latency",
    /// <c>deployment.containers[0].storage.cache</c> "storage cache of validator containers".</summary>
    /// <param name="path">The key.</param>
    /// <param name="owner">What the key belongs to, when its path contains only an index; may be empty.</param>
    public static string Input(string path, string owner)
    {
        string[] parts = path.Split('.');
        int item = Array.FindLastIndex(parts, p => p.EndsWith(']'));
        string[] own = item >= 0 ? parts[(item + 1)..] : parts is ["costs" or "workload", _, ..] ? parts[1..] : parts;
        string name = Key(string.Join('.', own)).ToLowerInvariant();
        return item < 0 ? name : $"{name} of {(owner.Length > 0 ? owner : parts[item])}";
    }

    /// <summary>The outcome in a few words.</summary>
    public static string Outcome(CapacityOutcome outcome) => outcome switch
    {
        CapacityOutcome.Sustained => "sustained",
        CapacityOutcome.DoesNotFit => "does not fit",
        CapacityOutcome.MissesWhenIdle => "misses when idle",
        CapacityOutcome.NotSteady => "not steady",
        _ => "knee not reached",
    };

    /// <summary>A gap in finality: "355 ms", "did not return", "not tested".</summary>
    public static string Gap(ScenarioCapacity plan) => plan.ContainerLossGapMs switch
    {
        _ when Tolerance.SinglePoint(plan.Experiment, LossUnit.Container) is not null => "can stop for good",
        null => "not tested",
        double.PositiveInfinity => "did not return",
        { } value => NumberFormat.Elapsed(value),
    };

    /// <summary>What an outage does: "after an outage of 2.1 s", "not after 10 s".</summary>
    public static string Overload(RetryOverload overload) => overload.Fatal is { } fatal
        ? $"after an outage of {NumberFormat.Span(fatal.Seconds)}"
        : $"not after {NumberFormat.Span(overload.Longest.Seconds)}";

    /// <summary>A list of seeds: "42–46", "1, 7, 9".</summary>
    public static string Seeds(IReadOnlyList<ulong> seeds)
    {
        bool runs = seeds.Count > 2 && seeds.Zip(seeds.Skip(1)).All(p => p.Second == p.First + 1);
        return runs ? $"{seeds[0]}–{seeds[^1]}" : string.Join(", ", seeds);
    }
}
