namespace Aurigraph.Measurement.Profiles;

/// <summary>A part of the time that some transactions or queries took.</summary>
/// <param name="Phase">Where they were.</param>
/// <param name="Reason">What they waited for.</param>
/// <param name="Ms">The mean for each of them, in milliseconds.</param>
internal sealed record WaitPart(WaitPhase Phase, WaitReason Reason, double Ms)
{
    /// <summary>Whether both are waits for the same kind of thing. Without a measured cause, only the phase tells them apart.</summary>
    public bool IsLike(WaitPart other) => Reason.Cause == other.Reason.Cause && Reason.Work == other.Reason.Work
        && (Reason.Cause != WaitCause.Unmeasured || Phase == other.Phase);

    /// <summary>Adds up the parts that are alike. Each sum has the phase and the place of its largest part.</summary>
    /// <param name="parts">Any parts.</param>
    /// <param name="byPhase">Whether parts of different phases stay separate.</param>
    public static IReadOnlyList<WaitPart> Joined(IEnumerable<WaitPart> parts, bool byPhase)
    {
        List<WaitPart> sums = [];
        foreach (WaitPart part in parts.OrderByDescending(part => part.Ms))
        {
            int known = sums.FindIndex(sum => sum.IsLike(part) && (!byPhase || sum.Phase == part.Phase));
            if (known < 0)
                sums.Add(part);
            else
                sums[known] = sums[known] with { Ms = sums[known].Ms + part.Ms };
        }
        return sums;
    }
}
