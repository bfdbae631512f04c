using Aurigraph.Experiment;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Storage.Machines;

/// <summary>All that the stores of a node need of the machine that they run on. There is one for real machines, and one for
/// simulations.</summary>
public interface IStoreMachine
{
    /// <summary>The files.</summary>
    IFileSystem Files { get; }

    /// <summary>A monotonic clock, in nanoseconds. It only serves measurements.</summary>
    long Nanoseconds { get; }

    /// <summary>The constants that are lower on this machine than usual. Only a simulated one has any.</summary>
    NodeConstants Constants => NodeConstants.Usual;

    /// <summary>Draws a number that no other machine is likely to draw.</summary>
    long DrawNumber();

    /// <summary>Creates a thread that writes.</summary>
    /// <param name="thread">Which thread it is.</param>
    /// <param name="commit">What it does with each group of writes.</param>
    IWriteQueue NewWriter(StoreThread thread, GroupCommit commit);

    /// <summary>Creates a thread that reads.</summary>
    /// <param name="thread">Which thread it is.</param>
    /// <param name="place">The folder, for errors.</param>
    /// <param name="failed">Called once if a read fails. No further reads are carried out.</param>
    /// <param name="disk">Makes reads fail or hang; null if no faults are injected.</param>
    IReadQueue NewReader(StoreThread thread, string place, Action<Exception> failed, DiskGate? disk);

    /// <summary>Runs work that may block for long on a thread of its own.</summary>
    Task RunAsync(Action work);

    /// <summary>Opens the database in an existing folder, or creates one. What it has found is durable once the folder is
    /// synced.</summary>
    /// <exception cref="StorageException">It is damaged, or cannot be opened.</exception>
    IKeyValueDatabase OpenDatabase(string folder, StateEngine engine, StateStoreSettings settings);

    /// <summary>Reads from a database without changing its files.</summary>
    /// <exception cref="StorageException">It is damaged, or cannot be opened.</exception>
    T InspectDatabase<T>(string folder, StateEngine engine, Func<IKeyValueReader, T> read);

    /// <summary>Notes that a store has taken one of the <see cref="RarePaths"/>. Only simulations count them.</summary>
    void Reached(string rarePath);
}
