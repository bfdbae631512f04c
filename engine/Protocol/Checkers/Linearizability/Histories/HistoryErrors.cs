namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Collects the errors of a history. Keeps the first ones and counts the others.</summary>
internal sealed class HistoryErrors(SourceText source)
{
    private const int EndMax = 400;

    // By offset. Errors at the same place stay in the order in which they were found.
    private readonly SortedDictionary<(int Offset, int Number), string> _errors = [];

    /// <summary>The errors that were kept, in the order of the text.</summary>
    public IReadOnlyList<HistoryError> Errors => [.. _errors.Select(e => new HistoryError(source.PlaceOf(e.Key.Offset), e.Value))];

    /// <summary>The number of all errors.</summary>
    public int Count { get; private set; }

    /// <summary>Adds an error.</summary>
    /// <param name="offset">The offset of its place in the text.</param>
    /// <param name="message">What was found, what was expected, and what to do.</param>
    public void Add(int offset, string message)
    {
        // Names of processes and functions can be as long as the file. Cause and remedy stand at the two ends.
        _errors.Add((offset, Count++), message.Length > 2 * EndMax ? $"{message[..EndMax]}...{message[^EndMax..]}" : message);
        if (_errors.Count > HistoryReader.ErrorsMax)
            _errors.Remove(_errors.Keys.Last());
    }
}
