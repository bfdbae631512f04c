using Aurigraph.Fuzzing.Drawing;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing;

/// <summary>Finds the random scenarios that can test a user's application.</summary>
internal static class ApplicationOutline
{
    /// <summary>Draws from a seed until the outline has full detail, in which nodes execute the application. Older protocol versions and
    /// busy outlines are only for plain transfers.</summary>
    public static Swarm SwarmFor(ulong seed)
    {
        var candidates = new SeededGenerator(seed);
        while (true)
        {
            ulong candidate = candidates.NextUInt64();
            if (new Outline(new Swarm(candidate), isLive: false, mayBeFull: true) is { IsFull: true, StartsOlder: false, IsBusy: false })
                return new Swarm(candidate);
        }
    }
}
