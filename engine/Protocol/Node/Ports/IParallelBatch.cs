namespace Aurigraph.Node.Ports;

/// <summary>The transactions of a batch, for several threads. Each thread has a lane, numbered from 0, on which it calls
/// <see cref="Begin"/>, <see cref="Execute"/> and <see cref="Finish"/> in turn. However the lanes interleave, the result is the same.
/// <para>Only <see cref="Execute"/> may run beside other calls. The caller must hold a lock for all other members.</para></summary>
public interface IParallelBatch
{
    /// <summary>The number of lanes; at least 2.</summary>
    int Lanes { get; }

    /// <summary>The number of transactions that may begin now.</summary>
    int Ready { get; }

    /// <summary>Whether all transactions have finished.</summary>
    bool IsDone { get; }

    /// <summary>Takes some of the first transactions that are ready, and reads their accounts. There must be one.</summary>
    void Begin(int lane);

    /// <summary>Runs their contracts.</summary>
    void Execute(int lane);

    /// <summary>Writes their accounts, which may make other transactions ready.</summary>
    void Finish(int lane);
}
