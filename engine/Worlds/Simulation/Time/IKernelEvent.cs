namespace Aurigraph.Simulation.Time;

/// <summary>An action that runs at an instant of virtual time. Long-lived objects implement it, so posting an event allocates
/// nothing.</summary>
public interface IKernelEvent
{
    /// <summary>Runs the action. The kernel's clock shows the instant for which the event was posted.</summary>
    /// <param name="argument">The number passed when the event was posted, such as a slot, a generation or a count.</param>
    void Fire(long argument);
}
