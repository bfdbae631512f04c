using Aurigraph.Node.Ports;
using Aurigraph.Storage;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>A state store in a temporary folder.</summary>
internal sealed class StateInFolder(Func<string, StateStoreSettings, IKeyValueDatabase> open, StateStoreSettings? settings = null)
    : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("state-contract-").FullName;
    private DatabaseStateStore? _store;

    /// <summary>Settings for the next time the store is opened.</summary>
    public StateStoreSettings Settings { get; set; } = settings ?? new StateStoreSettings();

    public string Folder => _folder;

    public StorageCounters Counters { get; } = new();

    /// <summary>The error that stopped the store; null while it works.</summary>
    public Exception? Failure { get; private set; }

    public IStateStore Store =>
        _store ??= new DatabaseStateStore(LocalMachine.At(_folder), open(_folder, Settings), Settings, Counters, failure =>
        Failure ??= failure);

    public void Close()
    {
        _store?.Dispose();
        _store = null;
    }

    public void Dispose()
    {
        Close();
        Directory.Delete(_folder, recursive: true);
    }
}
