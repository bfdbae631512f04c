using Aurigraph.Units;

namespace Aurigraph.Simulation.Elections;

/// <summary>A trial was given up: after a very large number of elections, no leader was known to all survivors.</summary>
public sealed class NoLeaderException : Exception
{
    /// <summary>Names the trial and its settings in the message.</summary>
    public NoLeaderException(ElectionSettings settings, long trial, long elections, VirtualTime at)
        : base($"trial {trial} held {elections} elections in {at} without a leader that all survivors knew, so the study has no result; " +
            $"timeouts of {settings.TimeoutMin}..{settings.TimeoutMax} do not suit one-way latencies of up to {settings.OneWayMax} " +
            $"and votes written in {settings.VoteDisk}: give a wider range or longer timeouts")
    {
    }
}
