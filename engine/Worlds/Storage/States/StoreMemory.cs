namespace Aurigraph.Storage.States;

/// <summary>The memory that a state store holds.</summary>
/// <param name="CacheBytes">Bytes in its block cache. Stores that share a cache each report all of it.</param>
/// <param name="WriteBufferBytes">Bytes in its write buffers.</param>
public readonly record struct StoreMemory(long CacheBytes, long WriteBufferBytes);
