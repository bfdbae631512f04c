namespace Aurigraph.Simulation.Cores;

/// <summary>Priority classes of CPU work, highest first.</summary>
public enum CoreClass
{
    /// <summary>Control messages.</summary>
    Control = 0,

    /// <summary>All other messages.</summary>
    Handler = 1,

    /// <summary>Compute jobs.</summary>
    Job = 2,
}
