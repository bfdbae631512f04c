namespace Aurigraph.Runs.Progress;

/// <summary>Something whose progress is shown until it is disposed. Use it from one thread at a time.</summary>
public interface IProgressTask : IDisposable
{
    /// <summary>Shows the progress.</summary>
    /// <param name="share">The completed share of the work, from 0 to 1; null if it is unknown.</param>
    /// <param name="text">What has been done, for people.</param>
    /// <param name="facts">The same for programs that read the progress; null if only the text says it.</param>
    void Show(double? share, string text, IReadOnlyList<ProgressFact>? facts = null);

    /// <summary>Tells people who watch that something has happened.</summary>
    void Note(string line);

    /// <summary>Shows a result that is known before the end, in a line that stays. By default, it is a note.</summary>
    /// <param name="kind">What it is, in one word, for programs.</param>
    /// <param name="text">The result, for people.</param>
    /// <param name="facts">The same for programs.</param>
    void Announce(string kind, string text, IReadOnlyList<ProgressFact> facts) => Note(text);
}
