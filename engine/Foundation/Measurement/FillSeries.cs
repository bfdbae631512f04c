namespace Aurigraph.Measurement;

/// <summary>How full a limited resource is over time. Once it is full, a node stops, rejects transactions or dies.</summary>
/// <param name="Quantity">Name of the resource in a sentence, such as "memory".</param>
/// <param name="Where">The node or container that has it.</param>
/// <param name="Room">Its capacity, bytes.</param>
/// <param name="Used">Bytes in use at the end of each step of <see cref="SteadinessSeries.StepSeconds"/>.</param>
public sealed record FillSeries(string Quantity, string Where, double Room, IReadOnlyList<double> Used)
{
    /// <summary>Whether it may grow for a while under a sustained load and then level off, as logs and caches do. A backlog does
    /// not.</summary>
    public bool LevelsOff { get; init; }
}
