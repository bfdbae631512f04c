namespace Aurigraph.Measurement.Profiles;

/// <summary>Transactions or queries that took about equally long.</summary>
/// <param name="Count">Their number; at least 1.</param>
/// <param name="Parts">Their mean time, in parts.</param>
internal sealed record WaitBand(long Count, IReadOnlyList<WaitPart> Parts)
{
    /// <summary>Their mean time in milliseconds.</summary>
    public double Ms => Parts.Sum(part => part.Ms);
}
