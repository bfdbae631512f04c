using System.Collections.Concurrent;
using Akka.Actor;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>Collects the answers of a store in order of arrival.</summary>
internal sealed class Completions : MinimalActorRef
{
    private static readonly TimeSpan Deadline = Stuck.After;
    private readonly BlockingCollection<object> _taken = [];

    public override ActorPath Path { get; } = new RootActorPath(new Address("akka", "answers"));

    public override IActorRefProvider Provider => throw new NotSupportedException();

    /// <summary>Waits for the next answer.</summary>
    public object Next() => _taken.TryTake(out object? answer, Deadline) ? answer
        : throw new TimeoutException($"The store did not answer within {Deadline}.");

    /// <summary>Number of answers that arrived and were not taken.</summary>
    public int Waiting => _taken.Count;

    protected override void TellInternal(object message, IActorRef sender) => _taken.Add(message);
}
