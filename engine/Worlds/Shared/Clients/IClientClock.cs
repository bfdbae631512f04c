using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients;

/// <summary>The time of the clients, from the start of the load. Their actions run one at a time, in the order of their instants.</summary>
public interface IClientClock
{
    /// <summary>The instant for which the running action was posted. A busy machine may run it later.</summary>
    VirtualTime Now { get; }

    /// <summary>Runs an action at an instant that is not before <see cref="Now"/>.</summary>
    void At(VirtualTime time, Action action);

    /// <summary>Runs an action after a delay that is not negative.</summary>
    void After(Duration delay, Action action) => At(Now + delay, action);
}
