using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Node.Ports;

namespace Aurigraph.Storage.States;

/// <summary>The database of a state store, and the threads through which its parts reach it: one that writes, several that look up
/// accounts and records, and one that reads snapshots. A thread starts with its first request.</summary>
internal sealed class StoreAccess(
    StorePath folder, IKeyValueDatabase database, StateStoreSettings settings, IWriteQueue writer, StorageCounters counters,
    Action<Exception> failed) : IDisposable
{
    // Only the thread that reads snapshots uses the set.
    private readonly HashSet<StateImage> _images = [];

    // Held while an image is opened, while a file that it may need is deleted, and while a thread of the node reads.
    private readonly Lock _opening = new();
    private readonly IReadQueue[] _readers = [.. Enumerable.Range(1, settings.ReadThreads)
        .Select(_ => folder.Machine.NewReader(StoreThread.AccountReader, folder, failed, settings.Disk))];
    private readonly IReadQueue _imageReader = folder.Machine.NewReader(StoreThread.ImageReader, folder, failed, settings.Disk);
    private int _turn;
    private bool _isClosed;

    /// <summary>The folder of the database.</summary>
    public StorePath Folder => folder;

    /// <summary>The database.</summary>
    public IKeyValueDatabase Database => database;

    /// <summary>Settings of the state store.</summary>
    public StateStoreSettings Settings => settings;

    /// <summary>The one thread that writes to the database.</summary>
    public IWriteQueue Writer => writer;

    /// <summary>Counts lookups, writes and syncs.</summary>
    public StorageCounters Counters => counters;

    /// <summary>Splits lookups among the threads, and sends a message when all are done. Only for the node's thread.</summary>
    /// <param name="count">The number of accounts or keys.</param>
    /// <param name="batches">The batches that name them; at least 1.</param>
    /// <param name="lookUp">Looks up some of them.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    public void LookUp(int count, int batches, Action<Range> lookUp, IActorRef replyTo, object completion)
    {
        int parts = Math.Min(StoreModel.LookupThreads(count, batches), _readers.Length);
        int left = parts;
        for (int part = 0; part < parts; part++)
        {
            int from = (int)((long)count * part / parts);
            int until = (int)((long)count * (part + 1) / parts);
            NextReader().Enqueue(() =>
            {
                lookUp(from..until);
                if (Interlocked.Decrement(ref left) == 0)
                    replyTo.Tell(completion, ActorRefs.NoSender);
            }, until - from);
        }
    }

    /// <summary>Opens an image of the last written state, and sends the message that <paramref name="completion"/> makes of it, or of null
    /// if there is none.</summary>
    /// <param name="accountsOf">Finds the accounts in a snapshot of the database; null if it has none in its layout.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">Makes the message.</param>
    public void TakeImage(Func<IKeyValueReader, IImageAccounts?> accountsOf, IActorRef replyTo, Func<IStateImage?, object> completion) =>
        _imageReader.Enqueue(() => replyTo.Tell(completion(OpenImage(accountsOf)), ActorRefs.NoSender));

    /// <summary>Deletes a file that the database no longer names, but that an image which is being opened may still find there.</summary>
    public void Delete(StorePath file)
    {
        lock (_opening)
            file.Delete();
    }

    /// <summary>Reads on a thread that is not the store's own, and that may therefore outlive it.</summary>
    /// <exception cref="ObjectDisposedException">The store is closed.</exception>
    public T WhileOpen<T>(Func<T> read)
    {
        using Lock.Scope reading = _opening.EnterScope();
        ObjectDisposedException.ThrowIf(_isClosed, this);
        return read();
    }

    /// <summary>Ends the threads that read, and closes the images.</summary>
    public void Dispose()
    {
        lock (_opening)
            _isClosed = true;
        foreach (IReadQueue reader in _readers)
            reader.Dispose();
        _imageReader.Dispose();
        foreach (StateImage image in _images)
            image.Close();
    }

    /// <summary>The first idle reader, so that the others start only under load; if all are busy, each in turn.</summary>
    private IReadQueue NextReader() => Array.Find(_readers, reader => reader.IsIdle) ?? _readers[_turn = (_turn + 1) % _readers.Length];

    private StateImage? OpenImage(Func<IKeyValueReader, IImageAccounts?> accountsOf)
    {
        using Lock.Scope opening = _opening.EnterScope();
        IKeyValueImage image = database.TakeImage();
        StateImage? opened = null;
        try
        {
            if (DatabaseStateStore.Recover(image, folder) is { } state && accountsOf(image) is { } accounts)
                _images.Add(opened = new StateImage(image, state, accounts, _imageReader, _images) { Folder = folder });
            return opened;
        }
        finally
        {
            if (opened is null)
                image.Dispose();
        }
    }
}
