using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Logs;

/// <summary>A body stored in the log.</summary>
/// <param name="Reference">The batch of the body.</param>
/// <param name="Address">Where the body is stored.</param>
/// <param name="Names">How many entries refer to the body.</param>
internal record struct StoredBody(BatchReference Reference, ContentAddress Address, int Names);
