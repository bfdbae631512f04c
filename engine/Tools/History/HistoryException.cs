namespace Aurigraph.History;

/// <summary>A history cannot be used, or does not have what was asked for. The message names the history, the cause and the remedy, and
/// never a password.</summary>
public sealed class HistoryException : Exception
{
    /// <summary>Creates the exception from its message.</summary>
    public HistoryException(string message, Exception? inner = null) : base(message, inner)
    {
    }
}
