using Aurigraph.Node.Ports;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>Runs the contract on the log store of live runs, with segments so small that every few writes start a new one.</summary>
public sealed class DurableLogStoreTests : LogStoreContract, IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("log-contract-").FullName;
    private readonly StorageCounters _counters = new();
    private readonly List<RecoveryNote> _notes = [];
    private readonly DataFolder _owner = DataFolder.Open(
        LocalMachine.At(Directory.CreateTempSubdirectory("log-owner-").FullName), "contract", NodeId.Validator(1), null,
            TimeProvider.System);
    private DurableLogStore _store;

    public DurableLogStoreTests() => _store = Open();

    protected override ILogStore Store => _store;

    public void Dispose()
    {
        _store.Dispose();
        _owner.Dispose();
        Directory.Delete(_owner.Path, recursive: true);
        Directory.Delete(_folder, recursive: true);
        Assert.Empty(_notes);
    }

    protected override void Restart()
    {
        _store.Dispose();
        _store = Open();
    }

    private DurableLogStore Open() =>
        new(_owner, LocalMachine.At(_folder), new SegmentLogSettings { SegmentBytes = 4_096 }, _counters, _notes, failure => throw failure);
}
