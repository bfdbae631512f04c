namespace Aurigraph.Experiment;

/// <summary>How the two hardware threads of a core slow each other down. The simulation and the ceilings both read it.</summary>
public static class HyperThreading
{
    /// <summary>The mean speed of the busy threads of a host, from its yield to 1. Threads share a core only when all cores are
    /// taken.</summary>
    /// <param name="threads">Hardware threads of the host.</param>
    /// <param name="yield">See <see cref="Host.SmtYield"/>.</param>
    /// <param name="busy">How many threads are busy; above 0. More than the host has count as all.</param>
    public static double Speed(int threads, double yield, double busy)
    {
        double running = Math.Min(threads, busy);
        double paired = (2 * running) - threads;
        return yield == 1 || paired <= 0 ? 1 : ((threads - running) + (paired * yield)) / running;
    }
}
