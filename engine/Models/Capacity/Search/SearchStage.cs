namespace Aurigraph.Capacity.Search;

/// <summary>Stages of the search for the capacity of a scenario.</summary>
public enum SearchStage
{
    /// <summary>Looks for the knee with the first seed.</summary>
    Knee,

    /// <summary>Repeats it with other seeds and inputs, and looks for the bottleneck.</summary>
    Around,

    /// <summary>Everything is known.</summary>
    Done,

    /// <summary>Looks for better settings for the same hardware; comes before <see cref="Done"/>.</summary>
    Settings,
}
