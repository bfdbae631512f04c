namespace Aurigraph.Worlds.Intake;

/// <summary>A transaction that this node remembers. Thread-safe.</summary>
internal interface IStatusSource
{
    /// <summary>Its ID.</summary>
    string Id { get; }

    /// <summary>Its status at this moment.</summary>
    TransactionStatus Status { get; }
}
