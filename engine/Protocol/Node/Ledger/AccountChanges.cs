namespace Aurigraph.Node.Ledger;

/// <summary>Pages of balances that changed since the last checkpoint. Immutable.</summary>
/// <param name="Pages">The pages, without duplicates.</param>
public sealed record AccountChanges(IReadOnlyList<AccountPage> Pages)
{
    /// <summary>Size of all pages in bytes.</summary>
    public long Bytes => Pages.Sum(p => (long)p.Balances.Length * sizeof(long));
}
