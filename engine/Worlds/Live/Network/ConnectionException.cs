namespace Aurigraph.Live.Network;

/// <summary>A connection could not be made or had to be closed. The message says what happened, what was expected and what to do.</summary>
public sealed class ConnectionException : Exception
{
    internal ConnectionException(RefusalKind kind, string message, Exception? inner = null)
        : base(message, inner) => Kind = kind;

    /// <summary>Kind of refusal.</summary>
    public RefusalKind Kind { get; }

    /// <summary>The digest of the terms that the other side has stated in its refusal; empty if it gave none.</summary>
    internal ReadOnlyMemory<byte> Terms { get; init; }
}
