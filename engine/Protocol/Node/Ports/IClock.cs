using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>The clock of one node.</summary>
public interface IClock
{
    /// <summary>The time since the start of the run.</summary>
    VirtualTime Now { get; }
}
