using Akka.Actor;

namespace Aurigraph.Storage.Writing;

/// <summary>A queued write.</summary>
internal interface IQueuedWrite
{
    /// <summary>Bytes that the write holds in memory until it is done.</summary>
    long Bytes { get; }

    /// <summary>Performs the write, up to the commit. Called on the writer's thread.</summary>
    void Stage();

    /// <summary>The actor to notify when the write is durable; null for none.</summary>
    IActorRef? ReplyTo { get; }

    /// <summary>The message that it gets.</summary>
    object? Completion { get; }
}
