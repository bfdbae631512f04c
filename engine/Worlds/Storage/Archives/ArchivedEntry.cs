using Aurigraph.Ordering.Batches;

namespace Aurigraph.Storage.Archives;

/// <summary>A batch or an operation in the archive of a slim node.</summary>
/// <param name="Index">Its index in the log. Other entries are not archived, so indexes alone do not show a gap.</param>
/// <param name="Term">Its term.</param>
/// <param name="Batch">The batch; null for an operation.</param>
/// <param name="Link">Its place in the ledger's chain of hashes; null if an earlier release wrote it.</param>
public sealed record ArchivedEntry(long Index, long Term, BatchReference? Batch, HashLink? Link);

/// <summary>The ledger's chained hash around an entry. Nothing is missing between two archived entries if the second begins with the hash
/// that the first ends with. An entry that had no effect keeps the hash.</summary>
/// <param name="Before">The hash before the entry was applied.</param>
/// <param name="After">The hash after it.</param>
public readonly record struct HashLink(ulong Before, ulong After);
