namespace Aurigraph.Node.Wire;

/// <summary>Received bytes are not a valid frame. The sender is faulty or not a node, so the connection must be closed.</summary>
public sealed class WireFormatException : Exception
{
    /// <summary>Creates an exception that states what was found and what was expected.</summary>
    public WireFormatException(WireError error, string what, string expected)
        : base($"{what}; expected {expected}.")
    {
        Error = error;
        Expected = expected;
    }

    /// <summary>The kind of error.</summary>
    public WireError Error { get; }

    /// <summary>What the format expects in this place.</summary>
    public string Expected { get; }
}
