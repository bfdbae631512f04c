using Aurigraph.Checkers.Linearizability.Histories;
using Aurigraph.Node.Operations;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Operations;

/// <summary>Generates client operations for one data model and writes their history lines.</summary>
internal interface IOperationMix
{
    /// <summary>The name of the model, as the history reader knows it.</summary>
    string Model { get; }

    /// <summary>Draws the next operation of a client.</summary>
    StoreOperation Draw(int client, long number, SeededGenerator draws);

    /// <summary>Learns from an answer what the store holds, so that later operations can use it.</summary>
    void Learn(StoreOperation operation, StoreResult result);

    /// <summary>Formats an event of the history as a line.</summary>
    /// <param name="process">The process that invoked the operation.</param>
    /// <param name="type">The type of the event.</param>
    /// <param name="operation">The operation.</param>
    /// <param name="held">For a completed read, the value that it returned.</param>
    /// <param name="reason">Why the operation failed or its outcome is unknown; may be null.</param>
    string Line(long process, EventType type, StoreOperation operation, string? held, string? reason);
}
