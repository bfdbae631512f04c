namespace Aurigraph.Storage.States;

/// <summary>The rows of the accounts that exist before anything was applied. They belong to generation 0.</summary>
/// <param name="Count">How many accounts, the first by number, have a row; at least 1.</param>
/// <param name="Balance">The balance of each.</param>
/// <param name="RowSize">Size of a row, bytes.</param>
internal sealed record InitialRows(long Count, long Balance, int RowSize);
