using System.Buffers.Binary;
using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Checks a state store on a disk of its own: it has cleared away what a crash, a snapshot or a conversion has left,
/// and it can give a snapshot in parts of any size and order.</summary>
/// <param name="state">The store, whose accounts were read.</param>
/// <param name="settings">Its settings.</param>
/// <param name="accounts">The accounts of the network.</param>
/// <param name="draws">Chooses the parts.</param>
internal sealed class StoredStateAudit(IStateStore state, StateStoreSettings settings, AccountSettings accounts, SeededGenerator draws)
{
    private const int Parts = 6;

    /// <summary>Names what the store keeps although it can never need it, as a clause; null if nothing.</summary>
    /// <param name="dataFolder">The data folder of the store.</param>
    /// <param name="withRows">Exactly these accounts must have a row, in this order; null if that is not known.</param>
    public string? Leftovers(StorePath dataFolder, IEnumerable<long>? withRows = null)
    {
        StorePath folder = dataFolder.Children(name => name.StartsWith("state", StringComparison.Ordinal))[0];
        if (folder.Names().Count(name => name.StartsWith("accounts-", StringComparison.Ordinal)) > (state.Whole is null ? 0 : 1))
            return "it keeps a file of accounts that no checkpoint names";
        // The first byte of a key says what the row holds. For accounts and records, the second is their generation.
        RowChange[] rows = JournalDatabase.Read(folder).AsChanges();
        RowChange[] balances = Array.FindAll(rows, row => row.Key[0] == 'a'), records = Array.FindAll(rows, row => row.Key[0] == 'r');
        bool hasPages = Array.Exists(rows, row => row.Key[0] == 'p');
        if ((balances.Length > 0 && state.Balances is null) || (hasPages && state.Staging is not null))
            return "it keeps its balances in a second layout";
        if (balances.DistinctBy(row => row.Key[1]).Count() > 1 || records.DistinctBy(row => row.Key[1]).Count() > 1)
            return "it keeps the rows of another snapshot";
        if (withRows?.SequenceEqual(balances.Select(row => BinaryPrimitives.ReadInt64BigEndian(row.Key) << 16 >> 16)) == false)
            return "it has rows for other accounts than those that exist or have changed";
        return Array.TrueForAll(balances, HasFiller) ? null : "a row of an account has another size, or a filler that would compress";
    }

    /// <summary>Says what is wrong with a snapshot that the store gives, as a clause; null if nothing.</summary>
    /// <param name="balancesHash">The hash of the right balances.</param>
    public string? WrongImage(ulong balancesHash)
    {
        using IStateImage? image = ImageOf(state);
        if (image is null)
            return null;
        ReadOnlyMemory<byte> whole = Read(image, 0, (int)image.Length);
        for (int left = Parts; left > 0; left--)
        {
            int offset = (int)draws.NextInt64(whole.Length);
            int length = 1 + (int)draws.NextInt64(1 + draws.NextInt64(whole.Length - offset));
            if (!Read(image, offset, length).Span.SequenceEqual(whole.Span.Slice(offset, length)))
                return "a part of its snapshot differs from the whole";
        }
        long accountsAt = whole.Length - image.State.Records.SnapshotBytes - (accounts.Words * sizeof(long));
        return HashOf(whole.Span[(int)accountsAt..]) == balancesHash ? null : "its snapshot has other balances than the plain model";
    }

    /// <summary>Reads a part of an image; empty if the image does not answer.</summary>
    public static ReadOnlyMemory<byte> Read(IStateImage image, long offset, int length)
    {
        ReadOnlyMemory<byte> part = default;
        image.Read(offset, length, ActorRefs.Nobody, read => part = read);
        return part;
    }

    /// <summary>The filler after the balance and the nonces is a series of random numbers, so they are neither zero nor equal.</summary>
    private bool HasFiller(RowChange row)
    {
        int numbers = accounts.Width * sizeof(long);
        if (row.Other.Length != Math.Max(numbers, settings.RowSize))
            return false;
        ReadOnlySpan<byte> filler = row.Other.AsSpan(numbers);
        return (filler.Length < 16 || !filler[..8].SequenceEqual(filler[8..16]))
            && (filler.Length < 8 || filler[..8].ContainsAnyExcept((byte)0));
    }

    private ulong HashOf(ReadOnlySpan<byte> balances)
    {
        ulong hash = 0;
        int step = (state.Balances is null ? 1 : accounts.Width) * sizeof(long);
        for (int account = 0; account < accounts.Count; account++)
            hash += BalanceHash.Of(accounts, account, BinaryPrimitives.ReadInt64LittleEndian(balances[(account * step)..]));
        return hash;
    }

    /// <summary>Opens an image; null if the store has no checkpoint, or if its node makes snapshots from memory.</summary>
    public static IStateImage? ImageOf(IStateStore state)
    {
        IStateImage? taken = null;
        if (state.Balances is { } rows)
            rows.TakeImage(ActorRefs.Nobody, Keep);
        else if (state.Whole is { } whole)
            whole.TakeImage(ActorRefs.Nobody, Keep);
        else
            state.Records?.TakeImage(ActorRefs.Nobody, Keep);
        return taken;

        object Keep(IStateImage? image)
        {
            taken = image;
            return state;
        }
    }
}
