namespace Aurigraph.Live.Nodes.Orders;

/// <summary>The lines between a live run and a process that it has started. Each begins with the name of a node. The run writes
/// <see cref="Start"/>, <see cref="Crash"/> or a <see cref="NodeOrder"/> to standard input. Answers go to standard output.</summary>
public static class RunLines
{
    /// <summary>Starts the node. <see cref="Up"/> or <see cref="Refused"/> follows.</summary>
    public const string Start = "start";

    /// <summary>Stops the node without completing its writes. <see cref="Down"/> follows.</summary>
    public const string Crash = "crash";

    /// <summary>The node has started.</summary>
    public const string Up = "up";

    /// <summary>The process of the node has warmed up. It follows <see cref="Up"/>.</summary>
    public const string Warm = "warm";

    /// <summary>The node did not start. The rest of the line says why, and what to do.</summary>
    public const string Refused = "refused";

    /// <summary>The node cannot continue, and waits to be stopped. The rest of the line says why.</summary>
    public const string Broken = "broken";

    /// <summary>The node has stopped and closed its files.</summary>
    public const string Down = "down";
}
