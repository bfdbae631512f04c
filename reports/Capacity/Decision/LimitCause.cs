using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Study;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>Says in whole sentences why a scenario sustains no more than it does.</summary>
internal static class LimitCause
{
    /// <summary>The cause; empty if the search found no limit.</summary>
    public static string Of(ScenarioView scenario) => scenario.Capacity.UndecidedUpTo is null ? OfLimit(scenario)
        : $"{OfLimit(scenario)} {CapacityWords.Capital(Closed(scenario.Capacity.Remark))}";

    /// <summary>Only the name of the limit, if a resource is the limit; otherwise the whole cause.</summary>
    public static string Brief(ScenarioView scenario) =>
        scenario.Capacity is { UndecidedUpTo: null, Limit: { Kind: LimitKind.Resource } limit } ? Named(limit) : Of(scenario);

    private static string Named(KneeLimit limit) => $"The limit is {LoadWords.List([.. limit.Resources.Select(Phrase)])}.";

    private static string OfLimit(ScenarioView scenario) => scenario.Capacity switch
    {
        { IsLimitedByCalls: true, UndecidedUpTo: { } high, Limit: { } limit } =>
            $"Long calls are the limit: at {NumberFormat.Count(high)} TPS, {Closed(limit.EndedBy)}",
        { Limit: { Kind: LimitKind.Resource } limit } => OfResource(scenario.Capacity, limit),
        { Limit.Kind: LimitKind.ServiceLevel } =>
            $"The service level is the limit, and more hardware hardly moves it.{Above(scenario.Capacity.Limit)}",
        { Limit: { } limit } => $"No single resource was shown to be the limit.{Above(limit)}",
        { Outcome: CapacityOutcome.DoesNotFit } => $"{scenario.Label} does not fit into its memory: {Closed(scenario.Capacity.Remark)}",
        { Outcome: CapacityOutcome.MissesWhenIdle } => $"{scenario.Label} is too slow at any load: {Closed(scenario.Capacity.Remark)}",
        { Outcome: CapacityOutcome.NotSteady } => $"{scenario.Label} never runs steadily: {Closed(scenario.Capacity.Remark)}",
        _ => "",
    };

    private static string OfResource(ScenarioCapacity scenario, KneeLimit limit)
    {
        string named = Named(limit);
        LimitingResource first = limit.Resources[0];
        if (scenario.Experiment.Workload.QueriesPerTransaction > 0 && first.Resource == Resources.AdmissionCpu)
            named += " That includes the time for answering queries.";
        if (first.Resource is Resources.DiskBandwidth or Resources.StreamDisk)
            return $"{named} {DiskCause.Of(scenario.Experiment, ResourcePlace.Parse(first.Where).Id)}".TrimEnd();
        if (scenario.Gains is not [{ Gain: > 0 } most, ..])
            return named;
        string raised = limit.Resources.Count == 1 ? "that limit is"
            : most.Resources is [var only] ? $"only the limit of the {CapacityWords.Resource(only)} is" : "those limits are";
        return $"{named} If {raised} raised by {NumberFormat.Percent(most.Factor - 1)}, "
            + $"throughput rises by {NumberFormat.Percent(most.Gain)}.";
    }

    private static string Above(KneeLimit limit) => limit.EndedBy.Length > 0 ? $" At a slightly higher load, {Closed(limit.EndedBy)}" : "";

    private static string Phrase(LimitingResource limit) => limit.Resource switch
    {
        Resources.DiskBandwidth or Resources.StreamDisk => $"the disk of {limit.Where}",
        Resources.VerificationCpu => $"the CPU time for checking signatures ({limit.Where})",
        Resources.AdmissionCpu => $"the CPU time for admitting transactions ({limit.Where})",
        Resources.SerialSection => $"the part of admission that runs on one core ({limit.Where})",
        Resources.EventLoop or Resources.StreamLoop => $"the one thread that handles the messages of a node ({limit.Where})",
        Resources.LogWriter => "the one thread that writes the log of a validator",
        Resources.ArchiveWriter => "the one thread that writes an archive",
        Resources.Checkpoints => "the time that it takes to write the state to disk",
        Resources.Apply => "the time that it takes to execute transactions one after another",
        Resources.StoreReads => "the time that it takes to read balances that are not in the cache",
        Resources.StoreMerging => "the compaction of the state store",
        Resources.RegionLink => $"the link from {limit.Where}",
        Resources.LocalLane => $"the bandwidth between the nodes of {limit.Where}",
        Resources.Mempool => "the number of transactions that a node may hold until they are final",
        Resources.TcpLoss => $"what a connection with packet loss can carry ({limit.Where})",
        Resources.Gateway => "the CPU time of the gateway",
        _ => CapacityWords.Coarse(limit.Resource) switch
        {
            "cpu" => $"the CPU time of {limit.Where}",
            ("egress" or "ingress") and var side => ResourceName.Of(side).At(limit.Where),
            "window" => $"the amount of data that may be in flight ({CapacityWords.Resource(limit.Resource)})",
            _ => $"{CapacityWords.Resource(limit.Resource)} ({limit.Where})",
        },
    };

    private static string Closed(string clause) => clause.TrimEnd().TrimEnd('.') + ".";
}
