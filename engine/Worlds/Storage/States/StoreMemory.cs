namespace Aurigraph.Storage.States;

/// <summary>The memory that a state store holds.</summary>
/// <param name="CacheBytes">Bytes in its block cache.</param>
/// <param name="WriteBufferBytes">Bytes in its write buffers.</param>
public readonly record struct StoreMemory(long CacheBytes, long WriteBufferBytes);
