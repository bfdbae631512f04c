using Akka.Actor;

namespace Aurigraph.Storage.Machines;

/// <summary>A queued write.</summary>
public interface IQueuedWrite
{
    /// <summary>Bytes that the write holds in memory until it is done.</summary>
    long Bytes { get; }

    /// <summary>What it writes. A simulation takes the time from that.</summary>
    WriteKind Kind => WriteKind.Plain;

    /// <summary>Performs the write, up to the commit. Called on the writer's thread.</summary>
    void Stage();

    /// <summary>The actor to notify when the write is durable; null for none.</summary>
    IActorRef? ReplyTo { get; }

    /// <summary>The message that it gets.</summary>
    object? Completion { get; }
}

/// <summary>What a queued write does.</summary>
public enum WriteKind
{
    /// <summary>It writes its bytes.</summary>
    Plain,

    /// <summary>It writes a checkpoint.</summary>
    Checkpoint,

    /// <summary>It replaces the state with a snapshot.</summary>
    Restore,

    /// <summary>It writes a checkpoint that only amends a whole one.</summary>
    Amendment,
}
