namespace Aurigraph.Node.Ports;

/// <summary>The memory of the container, as one node sees it.</summary>
public interface IMemoryPort
{
    /// <summary>Reserves bytes for an account. Returns false, and reserves nothing, if that would exceed the container's limit. Then either
    /// the container is killed or the caller must do without, depending on the scenario.</summary>
    bool TryTake(MemoryAccount account, long bytes);

    /// <summary>Releases reserved bytes.</summary>
    void Release(MemoryAccount account, long bytes);
}
