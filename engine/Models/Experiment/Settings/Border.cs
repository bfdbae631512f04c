namespace Aurigraph.Experiment;

/// <summary>What traffic crosses when it has a price.</summary>
public enum Border
{
    /// <summary>It goes to another zone of the same region.</summary>
    Zone,

    /// <summary>It goes to another region.</summary>
    Region,
}
