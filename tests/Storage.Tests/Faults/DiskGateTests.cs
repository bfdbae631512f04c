using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Faults;

public sealed class DiskGateTests : IDisposable
{
    private static readonly TimeSpan Deadline = Stuck.After;

    private readonly TemporaryFolder _folder = new();
    private readonly Completions _answers = new();
    private readonly DiskGate _disk = new();
    private readonly TaskCompletionSource<Exception> _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_store_on_a_full_disk_stops_and_says_so()
    {
        await using NodeStorage storage = Open();
        _disk.Set(DiskTroubles.Full);
        storage.Log.RaiseIncarnation(1, _answers, "written");
        Assert.True(Assert.IsType<StoreFailedException>(await _failure.Task.WaitAsync(Deadline)).IsDiskFull);
        Assert.Equal(0, _answers.Waiting);
    }

    [Fact]
    public async Task A_write_to_a_disk_that_hangs_completes_afterwards()
    {
        await using NodeStorage storage = Open();
        _disk.Set(DiskTroubles.Hangs);
        storage.Log.RaiseIncarnation(1, _answers, "written");
        Assert.Equal(0, _answers.Waiting);
        _disk.Set(DiskTroubles.None);
        Assert.Equal("written", _answers.Next());
        Assert.False(_failure.Task.IsCompleted);
    }

    private NodeStorage Open() => StorageProvider.Open(
        LocalMachine.At(_folder.Path), new() { Cluster = "net", Node = NodeId.Validator(1), Disk = _disk }, f => _failure.TrySetResult(f),
        TimeProvider.System);
}
