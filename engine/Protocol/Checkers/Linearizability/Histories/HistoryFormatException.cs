namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>The text of a history cannot be read beyond a place.</summary>
/// <param name="offset">The offset of the place in the text.</param>
/// <param name="message">What was found, what was expected, and what to do.</param>
internal sealed class HistoryFormatException(int offset, string message) : Exception(message)
{
    /// <summary>The offset of the place in the text.</summary>
    public int Offset { get; } = offset;
}
