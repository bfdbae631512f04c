using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Storage.States;

namespace Aurigraph.Simulation.Exercises;

/// <summary>How a state store keeps its balances.</summary>
internal enum AccountLayout
{
    /// <summary>In pages of the database.</summary>
    Pages,

    /// <summary>In a row for each account.</summary>
    Rows,

    /// <summary>In the file of a whole checkpoint.</summary>
    Whole,
}

/// <summary>The settings and the requests that differ between the layouts.</summary>
internal static class AccountLayouts
{
    /// <summary>Gives settings a layout.</summary>
    public static StateStoreSettings With(this StateStoreSettings settings, AccountLayout layout, AccountSettings accounts) => settings with
    {
        AccountsOnDisk = layout == AccountLayout.Rows ? accounts : null,
        WholeAccounts = layout == AccountLayout.Whole ? accounts : null,
    };

    /// <summary>Asks for a checkpoint of the balances that differ between two states.</summary>
    public static void Checkpoint(this IStateStore store, LedgerState state, PlainState before, PlainState after, Replies replies)
    {
        long[] changed = after.ChangedSince(before);
        if (store.Balances is { } rows)
        {
            // The ledger names them in any order.
            Array.Reverse(changed);
            var changes = new BalanceChanges(changed, [.. changed.SelectMany(after.Of)], after.Hash);
            rows.Checkpoint(state, changes, 0, replies, state);
        }
        else if (store.Whole is { } whole)
        {
            whole.Checkpoint(state, after.ToBook().Freeze(), replies, state);
        }
        else
        {
            (AccountBook book, AccountBook old) = (after.ToBook(), before.ToBook());
            IEnumerable<int> pages = Enumerable.Range(0, book.Pages.Count).Where(page => !book.Page(page).SequenceEqual(old.Page(page)));
            var changes = new AccountChanges([.. pages.Select(page => new AccountPage(page, book.Page(page).ToArray()))]);
            store.Checkpoint(state, changes, 0, replies, state);
        }
    }
}
