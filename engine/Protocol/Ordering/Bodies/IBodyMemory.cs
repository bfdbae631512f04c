namespace Aurigraph.Ordering.Bodies;

/// <summary>The memory that a validator may use for bodies.</summary>
public interface IBodyMemory
{
    /// <summary>Reserves bytes. Returns false, and reserves nothing, if there is no room.</summary>
    bool TryTake(long bytes);

    /// <summary>Releases reserved bytes.</summary>
    void Release(long bytes);
}
