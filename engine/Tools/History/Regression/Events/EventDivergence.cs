using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;

namespace Aurigraph.History.Regression.Events;

/// <summary>The first event in which two runs differ.</summary>
/// <param name="Equal">How many events before it are the same in both runs.</param>
/// <param name="Common">The last of these, oldest first.</param>
/// <param name="First">What happens next in the first run; empty if that run ends.</param>
/// <param name="Second">What happens next in the second run; empty if that run ends.</param>
public sealed record EventDivergence(
    long Equal, IReadOnlyList<RunEvent> Common, IReadOnlyList<RunEvent> First, IReadOnlyList<RunEvent> Second)
{
    private const int CommonMax = 10;
    private const int AfterMax = 5;

    /// <summary>Simulates two scenarios at the same time and finds the first event that differs in time, node or text. Then repeats both up
    /// to there to read the events around it.</summary>
    /// <param name="first">The first scenario.</param>
    /// <param name="second">The second scenario.</param>
    /// <param name="display">Shows the progress of the first; null for nowhere.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>The difference, or null if all events are the same.</returns>
    /// <exception cref="OperationCanceledException">The search was cancelled.</exception>
    public static EventDivergence? Find(
        LoadedScenario first, LoadedScenario second, IProgressDisplay? display, CancellationToken cancellation)
    {
        using var comparison = new EventComparison(cancellation);
        EventComparison.BlockHashes ofFirst = comparison.OfFirst();
        EventComparison.BlockHashes ofSecond = comparison.OfSecond();
        Together(() => Run(first, ofFirst, display), () => Run(second, ofSecond, null));
        cancellation.ThrowIfCancellationRequested();
        comparison.Complete();
        return comparison.Differing is { } block ? Around(block, first, second, cancellation) : null;

        void Run(LoadedScenario scenario, EventComparison.BlockHashes hashes, IProgressDisplay? shown)
        {
            Simulator.Run(scenario, hashes, shown, comparison.Over);
            // The last block of a run that was ended says nothing.
            if (!comparison.Over.IsCancellationRequested)
                hashes.End();
        }
    }

    private static EventDivergence Around(int block, LoadedScenario first, LoadedScenario second, CancellationToken cancellation)
    {
        long start = Math.Max(0, ((long)block * EventComparison.BlockSize) - CommonMax);
        long end = ((block + 1L) * EventComparison.BlockSize) + AfterMax;
        IReadOnlyList<RunEvent> a = [];
        IReadOnlyList<RunEvent> b = [];
        Together(() => a = Capture(first), () => b = Capture(second));
        cancellation.ThrowIfCancellationRequested();
        int same = Divergence.CommonLength(a, b);
        return new EventDivergence(start + same, [.. a.Take(same).TakeLast(CommonMax)],
            [.. a.Skip(same).Take(AfterMax)], [.. b.Skip(same).Take(AfterMax)]);

        IReadOnlyList<RunEvent> Capture(LoadedScenario scenario)
        {
            using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            var captured = new CapturedEvents(start, end, over);
            Simulator.Run(scenario, captured, null, over.Token);
            return captured.Events;
        }
    }

    private static void Together(Action first, Action second)
    {
        var other = Task.Run(second, CancellationToken.None);
        first();
        other.GetAwaiter().GetResult();
    }
}
