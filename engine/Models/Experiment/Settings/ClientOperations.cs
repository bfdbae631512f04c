using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Clients of the key-value store that validators hold, in addition to the load of transactions. Each does one operation at a
/// time. Their results are checked for linearizability.</summary>
/// <param name="Model">What the clients operate on.</param>
/// <param name="Clients">Number of clients.</param>
/// <param name="Keys">Number of keys; a register has one.</param>
/// <param name="Think">Mean time from an answer to the client's next operation, exponentially distributed.</param>
/// <param name="Timeout">How long a client waits for an answer.</param>
public sealed record ClientOperations(OperationModel Model, int Clients, int Keys, Duration Think, Duration Timeout);

/// <summary>What clients operate on.</summary>
public enum OperationModel
{
    /// <summary>A single register: read, write, compare-and-set.</summary>
    Register,

    /// <summary>Keys with text values: get, put, append.</summary>
    KeyValue,
}
