using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Runs.Progress;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Runs.Replay;

/// <summary>Simulates a scenario only as far as somebody wants to see its events.</summary>
public static class PartialRun
{
    /// <summary>Simulates a scenario and ends soon after an instant. The result is then partial.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="log">Receives all events, also some after the end.</param>
    /// <param name="to">The last instant of interest.</param>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public static RunResult Until(
        LoadedScenario scenario, IEventLog log, VirtualTime to, IProgressDisplay? display, CancellationToken cancellation)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        return Simulator.Run(scenario, new EndingLog(log, to, over), display, over.Token).Result;
    }

    /// <summary>Cancels the run at the first event after an instant.</summary>
    private sealed class EndingLog(IEventLog log, VirtualTime to, CancellationTokenSource over) : IEventLog
    {
        public bool WantsSentMessages => log.WantsSentMessages;

        public void Add(VirtualTime at, NodeEvent nodeEvent)
        {
            if (at > to && !over.IsCancellationRequested)
                over.Cancel();
            log.Add(at, nodeEvent);
        }
    }
}
