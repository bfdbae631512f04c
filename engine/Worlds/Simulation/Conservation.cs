using Aurigraph.Units;

namespace Aurigraph.Simulation;

/// <summary>Conservation laws of the simulated hardware. They hold whenever no event is being handled.</summary>
internal static class Conservation
{
    /// <summary>Throws unless everything that entered a component is done, waiting, in service or dropped.</summary>
    /// <param name="what">What is counted, as a plural.</param>
    /// <param name="entered">All that entered since the start of the run.</param>
    /// <param name="done">All that the component has finished since then.</param>
    /// <param name="waiting">What waits now.</param>
    /// <param name="inService">What is being served now.</param>
    /// <param name="dropped">All that was dropped or refused since the start of the run.</param>
    /// <exception cref="InvariantException">The sum is wrong. The message states all numbers.</exception>
    public static void Require(string what, long entered, long done, long waiting, long inService, long dropped)
    {
        long found = done + waiting + inService + dropped;
        if (found != entered)
        {
            throw new InvariantException(
                $"{entered} {what} entered, but {found} are accounted for: " +
                $"{done} done, {waiting} waiting, {inService} in service, {dropped} dropped.");
        }
    }

    /// <summary>Throws unless a counter agrees with what it counts.</summary>
    /// <param name="what">What is counted, as a plural.</param>
    /// <param name="counted">The counter.</param>
    /// <param name="found">The number found by other means.</param>
    /// <exception cref="InvariantException">The numbers differ.</exception>
    public static void RequireEqual(string what, long counted, long found)
    {
        if (counted != found)
            throw new InvariantException($"The count of {what} is {counted}, but there are {found}.");
    }
}
