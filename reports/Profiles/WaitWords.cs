using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Text;

namespace Aurigraph.Reports.Profiles;

/// <summary>Says what transactions and queries waited for.</summary>
internal static class WaitWords
{
    /// <summary>The words after "wait for", with the place of a resource.</summary>
    public static string Of(WaitReason reason) => reason switch
    {
        { Cause: WaitCause.Pause or WaitCause.Quota or WaitCause.StoreStall, Place: { } place } => $"{Noun(reason.Cause)} of {place.Text}",
        { Resource: { } resource } => ResourceName.Of(resource.Name).At(resource.Where),
        _ => Noun(reason.Cause),
    };

    /// <summary>The words after "spend 5 ms".</summary>
    public static string Spent(WaitPart part) => part.Reason.Cause switch
    {
        WaitCause.Unmeasured => $"in the phase {ProfileDocument.NameOf(part.Phase)}",
        WaitCause.Processing => "being processed, while no resource is full",
        WaitCause.Distance => "on the way between nodes",
        WaitCause.ClientDistance => "on the way between client and node",
        WaitCause.Pause => $"in {Of(part.Reason)}",
        WaitCause.Apply => $"waiting while {part.Reason.Place?.Text} executes batches",
        _ => $"waiting for {Of(part.Reason)}",
    };

    /// <summary>A short label without a place: "ordering: disk, checkpoints".</summary>
    public static string Label(WaitPart part) => ProfileDocument.NameOf(part.Phase) + part.Reason switch
    {
        { Cause: WaitCause.Unmeasured } => "",
        { Work: { } work } => $": disk, {WorkWords.Of(work)}",
        { Cause: not WaitCause.Quota, Resource: { } resource } => $": {ResourceName.Of(resource.Name).Label}",
        var other => $": {Noun(other.Cause)}",
    };

    private static string Noun(WaitCause cause) => cause switch
    {
        WaitCause.BatchTimer => "the batch timer",
        WaitCause.AppendTimer => "the leader's append timer",
        WaitCause.MessageTimer => "the timer that gathers messages",
        WaitCause.ClientDistance => "the latency to clients",
        WaitCause.Distance => "the latency between nodes",
        WaitCause.Link => "a slow or lossy link",
        WaitCause.Retry => "a retry",
        WaitCause.Election => "an election",
        WaitCause.Fault => "a fault",
        WaitCause.Pause => "a pause",
        WaitCause.Quota => "the CPU quota",
        WaitCause.StoreStall => "the stalled state store",
        _ => "processing",
    };
}
