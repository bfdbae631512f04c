using Aurigraph.Ordering.Batches;

namespace Aurigraph.Storage.Audits;

/// <summary>A committed entry of a stopped node.</summary>
/// <param name="Entry">The entry, without its body.</param>
/// <param name="Body">The body; null if the entry has none or the node did not store it.</param>
public readonly record struct CommittedEntry(LogEntry Entry, BatchBody? Body);
