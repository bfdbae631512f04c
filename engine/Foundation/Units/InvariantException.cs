namespace Aurigraph.Units;

/// <summary>An invariant is broken: a component found its own state, or the way its caller uses it, to be contradictory.</summary>
/// <remarks>Never caused by input from a peer or a user. The component must not be used any more; a
/// node stops and reports the reason.</remarks>
public sealed class InvariantException : Exception
{
    /// <summary>Creates an exception whose message says what contradicts what, with the state involved.</summary>
    public InvariantException(string message)
        : base(message)
    {
    }

    /// <summary>Creates an exception that says which node stops, and why.</summary>
    public InvariantException(NodeId node, string what)
        : this($"{node} stops: {what}")
    {
    }
}
