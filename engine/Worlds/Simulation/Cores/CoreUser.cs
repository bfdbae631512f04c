namespace Aurigraph.Simulation.Cores;

/// <summary>A node that uses a <see cref="CorePool"/>.</summary>
internal struct CoreUser(ProcessThreads process)
{
    /// <summary>The threads of its process.</summary>
    public readonly ProcessThreads Process = process;

    /// <summary>The speed of its work, in (0, 1].</summary>
    public double Speed = 1;

    /// <summary>Core time of its finished slices, in nanoseconds.</summary>
    public long Busy;
}
