namespace Aurigraph.Node.Records;

/// <summary>The records that changed between two checkpoints. Must not be modified after it was handed over.</summary>
/// <param name="Keys">The keys, without duplicates.</param>
/// <param name="Values">The new values, in the same order, with null for a record that was deleted.</param>
public sealed record RecordChanges(IReadOnlyList<string> Keys, IReadOnlyList<byte[]?> Values);
