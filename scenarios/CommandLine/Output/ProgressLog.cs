using System.Diagnostics;
using System.Globalization;
using Aurigraph.Runs.Progress;

namespace Aurigraph.CommandLine.Output;

/// <summary>Writes the progress to standard error as lines of <c>key=value</c>: the first after a second, then one every 10 s.
/// Early results are written at once, and so is the end of a task that has written a line.</summary>
internal sealed class ProgressLog(string name) : IProgressTask
{
    private static readonly TimeSpan BeforeFirst = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    private readonly TimeLeft _timeLeft = new();
    private readonly Stopwatch _sinceLine = new();
    private bool _isShown;
    private bool _isComplete;

    /// <inheritdoc/>
    public void Show(double? share, string text, IReadOnlyList<ProgressFact>? facts = null)
    {
        _sinceLine.Start();
        _timeLeft.Update(share);
        bool hasJustEnded = _isShown && !_isComplete && share >= 1;
        if (!hasJustEnded && _sinceLine.Elapsed < (_isShown ? Pause : BeforeFirst))
            return;
        (_isShown, _isComplete) = (true, share >= 1);
        _sinceLine.Restart();
        List<ProgressFact> all = [new("task", name)];
        if (share is { } known)
            all.Add(new("percent", ((int)(100 * known)).ToString(CultureInfo.InvariantCulture)));
        all.AddRange(facts ?? [new("doing", $"\"{text.Replace('"', '\'')}\"")]);
        if (_timeLeft.Seconds is { } left)
            all.Add(new("secondsLeft", left.ToString("0", CultureInfo.InvariantCulture)));
        Write("progress", all);
    }

    /// <inheritdoc/>
    public void Announce(string kind, string text, IReadOnlyList<ProgressFact> facts) => Write(kind, facts);

    /// <inheritdoc/>
    public void Note(string line)
    {
        // Only for people who watch; the facts count such events.
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        // Lines stay.
    }

    private static void Write(string kind, IEnumerable<ProgressFact> facts) =>
        Terminal.Warn($"{kind} {string.Join(' ', facts.Select(f => $"{f.Key}={f.Value}"))}");
}
