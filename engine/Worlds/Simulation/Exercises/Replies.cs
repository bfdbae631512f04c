using Akka.Actor;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Counts the completions that stores send.</summary>
/// <param name="provider">The provider of all actors.</param>
internal sealed class Replies(IActorRefProvider provider) : MinimalActorRef
{
    private int _count;

    /// <inheritdoc/>
    public override ActorPath Path { get; } = provider.RootPath / "replies";

    /// <inheritdoc/>
    public override IActorRefProvider Provider { get; } = provider;

    /// <summary>Returns how many have arrived since the last call.</summary>
    public int Take() => Interlocked.Exchange(ref _count, 0);

    /// <inheritdoc/>
    protected override void TellInternal(object message, IActorRef sender) => _count++;
}
