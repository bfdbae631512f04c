using Akka.Actor;

namespace Aurigraph.Node;

/// <summary>Describes how to create an actor. <see cref="Props"/> would compile the expression of each actor that it creates: that takes
/// milliseconds, and small simulations create many actors.</summary>
internal static class Actors
{
    /// <summary>The props of an actor that this function creates.</summary>
    /// <param name="create">Creates the actor. Called again if the actor is restarted.</param>
    public static Props Of<TActor>(Func<TActor> create)
        where TActor : ActorBase => Props.CreateBy(new Producer<TActor>(create));

    private sealed class Producer<TActor>(Func<TActor> create) : IIndirectActorProducer
        where TActor : ActorBase
    {
        public Type ActorType => typeof(TActor);

        public ActorBase Produce() => create();

        public void Release(ActorBase actor)
        {
            // An actor holds nothing that outlives it.
        }
    }
}
