using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Driving;

/// <summary>Carries out what a core decides, in the one order that is safe. Nodes, studies and tests all run this code.</summary>
/// <remarks>
/// <para>After one or more inputs to the core, the caller calls <see cref="ProcessOutput"/>. The order is: restore a snapshot, send the
/// messages that need not wait for the disk, start the write, apply committed entries, set the timer.</para>
/// <para>When a write is durable, the caller calls <see cref="Complete"/>. The core learns of it first, then the messages that waited for
/// it leave. This is an input, too, so <see cref="ProcessOutput"/> follows.</para>
/// </remarks>
/// <param name="core">The core.</param>
/// <param name="environment">The member around it.</param>
/// <param name="start">The time at which the core was created. Unused if the caller passes time to the core itself.</param>
public sealed class CoreDriver(IOrderingCore core, ICoreEnvironment environment, VirtualTime start = default)
{
    // The time up to which the core's clock was advanced.
    private VirtualTime _advancedTo = start;

    /// <summary>Advances the core's clock to the present. Call it before each input, so that the core decides with the time of that
    /// input.</summary>
    public void AdvanceTo(VirtualTime now)
    {
        if (now <= _advancedTo)
            return;
        Duration elapsed = now - _advancedTo;
        _advancedTo = now;
        core.Advance(elapsed);
    }

    /// <summary>Carries out the core's output since the last call.</summary>
    public void ProcessOutput()
    {
        CoreOutput output = core.Drain();
        if (output.Restore is { } snapshot)
            environment.Restore(snapshot);
        environment.Observe(output);
        IReadOnlyList<ProtocolMessage> messages = output.Messages;
        for (int i = 0; i < messages.Count; i++)
            environment.Send(messages[i]);
        if (output.Write is { } write)
            environment.Write(write);
        if (output.Committed.Count > 0)
            environment.Apply(output.Committed);
        environment.ArmTimer(output.NextDeadline);
    }

    /// <summary>Takes note that a write is durable, and sends the messages that waited for it.</summary>
    /// <exception cref="InvariantException">The write is not the next one in order.</exception>
    public void Complete(DurableWrite write)
    {
        core.Persisted(write);
        foreach (ProtocolMessage message in write.MessagesAfter)
            environment.Send(message);
    }
}
