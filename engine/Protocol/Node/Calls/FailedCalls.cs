using Aurigraph.Units;

namespace Aurigraph.Node.Calls;

/// <summary>Collects the calls that have failed in the user's application, for the log. Clients can cause any number of them, so one line
/// stands for all since the last. Lanes add calls from any thread, and one thread takes the lines.</summary>
internal sealed class FailedCalls
{
    /// <summary>After a line, this many looks return none.</summary>
    private const int QuietLooks = 9;

    private const int MessageLengthMax = 300;

    private Failure? _first;
    private long _count;
    private int _quietLooksLeft;

    /// <summary>A call has failed.</summary>
    /// <param name="call">The call.</param>
    /// <param name="thrown">What it threw; null if it changed a total that the application promises to keep.</param>
    public void Add(RunningCall call, Exception? thrown)
    {
        Interlocked.Increment(ref _count);
        if (Volatile.Read(ref _first) is null)
            Interlocked.CompareExchange(ref _first, new Failure(call, thrown), comparand: null);
    }

    /// <summary>The line that is due at this look; null if there is none.</summary>
    public string? TakeLine(Func<RunningCall, string> describe)
    {
        if (_quietLooksLeft > 0)
        {
            _quietLooksLeft--;
            return null;
        }
        if (Interlocked.Exchange(ref _first, value: null) is not var (call, thrown))
            return null;
        _quietLooksLeft = QuietLooks;
        long others = Interlocked.Exchange(ref _count, 0) - 1;
        string why = thrown is null ? "it changes the total of its accounts, although KeepsTotal is true"
            : $"{thrown.GetType().Name}: {PrintableText.Short(thrown.Message, MessageLengthMax)}";
        string more = others > 0 ? $" ({Counted.Of(others, "more call")} failed since the last such line)" : "";
        return $"{describe(call)} has failed and changes nothing: {why}{more}";
    }

    private sealed record Failure(RunningCall Call, Exception? Thrown);
}
