using Aurigraph.Simulation.Files;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Changes one of the rows with which a state store describes its balances, as a bug or another release might. The checksums of
/// the database stay right, so only the store can notice that.</summary>
internal static class RowDamage
{
    /// <summary>The key of what a set-up has added to the balances. Earlier releases did not write it, so a store can compute it.</summary>
    private const char Gain = 't';

    /// <summary>The marks of rows, of a whole checkpoint and of the gain. Each begins with its version.</summary>
    private const string Marks = "bwt";

    /// <summary>No mark has more versions than this, so adding it gives one that does not exist.</summary>
    private const int VersionsAhead = 2;

    /// <summary>Does the damage; null if the folder has no such row.</summary>
    /// <param name="dataFolder">A data folder whose writes have ended.</param>
    /// <param name="draws">The source of randomness.</param>
    public static Damage? Inflict(StorePath dataFolder, SeededGenerator draws)
    {
        if (dataFolder.Children(name => name.StartsWith("state", StringComparison.Ordinal)) is not [var folder])
            return null;
        using var database = JournalDatabase.Open(folder);
        if (Marks.Where(mark => database.Get([(byte)mark]) is not null).ToArray() is not [_, ..] present)
            return null;
        char name = present[draws.NextInt64(present.Length)];
        byte[] key = [(byte)name], value = database.Get(key)!;
        bool isLost = name == Gain && draws.NextInt64(3) > 0;
        if (isLost)
            database.Remove(key);
        else
            database.Put(key, draws.NextInt64(2) == 0 ? [.. value, 0] : [(byte)(value[0] + VersionsAhead), .. value[1..]]);
        database.Commit(isSynced: true);
        folder.SyncFolder();
        var damage = new Damage($"{(isLost ? "the loss" : "another format")} of the row `{name}` of the state", Excuses.OfCrash);
        return isLost ? damage : damage with { Blamed = [folder.Name], MustBeRefused = true };
    }
}
