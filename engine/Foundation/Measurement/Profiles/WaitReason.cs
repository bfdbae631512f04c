namespace Aurigraph.Measurement.Profiles;

/// <summary>What held something up.</summary>
/// <param name="Cause">The kind of cause.</param>
/// <param name="Place">The owner of the resource; null if the cause is no resource.</param>
/// <param name="Work">What a disk mostly did meanwhile; null for other causes.</param>
internal sealed record WaitReason(WaitCause Cause, ResourcePlace? Place = null, WorkKind? Work = null)
{
    /// <summary>The resource as a bottleneck names it, without a utilisation; null if the cause is no resource.</summary>
    public Bottleneck? Resource => Place is null ? null : Cause switch
    {
        WaitCause.Cores or WaitCause.Quota => Bottleneck.At("cpu", Place, 0),
        WaitCause.EventLoop => Bottleneck.At("cpu", Place, 0, "event-loop"),
        WaitCause.Egress => Bottleneck.At("egress", Place, 0),
        WaitCause.Ingress => Bottleneck.At("ingress", Place, 0),
        WaitCause.Disk => Bottleneck.At("disk", Place, 0),
        WaitCause.Apply => Bottleneck.At("apply", Place, 0),
        WaitCause.Window => Bottleneck.At("window", Place, 0),
        _ => null,
    };
}
