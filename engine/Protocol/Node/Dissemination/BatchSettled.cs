namespace Aurigraph.Node.Dissemination;

/// <summary>Reports that a batch is final, so its transactions leave the mempool.</summary>
/// <param name="Count">Transactions.</param>
/// <param name="Bytes">Bytes.</param>
internal sealed record BatchSettled(int Count, long Bytes);
