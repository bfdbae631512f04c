using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Faults;

public sealed class LogDamageTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Completions _answers = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task A_node_refuses_to_start_from_a_log_with_a_flipped_bit(int starts)
    {
        for (int start = 0; start < starts; start++)
            await WriteAsync();
        Assert.True(LogDamage.FlipBit(LocalMachine.At(_folder.Path)));
        Assert.Throws<CorruptStoreException>(Open);
    }

    [Fact]
    public async Task A_flipped_bit_is_noticed_also_if_a_crash_has_left_an_unfinished_segment()
    {
        // Only an orderly stop notes the end of the log in the identity, so the test puts back the one from the start.
        string identity = Path.Combine(_folder.Path, DataFolder.IdentityFile);
        byte[] atStart;
        await using (NodeStorage storage = Open())
        {
            atStart = await File.ReadAllBytesAsync(identity);
            storage.Log.RaiseIncarnation(1, _answers, 1);
            Assert.Equal(1, _answers.Next());
        }
        await File.WriteAllBytesAsync(identity, atStart);
        await File.WriteAllBytesAsync(Path.Combine(_folder.Path, StorageProvider.LogFolder, "000000000002.segment"), new byte[4096]);

        Assert.True(LogDamage.FlipBit(LocalMachine.At(_folder.Path)));
        Assert.Throws<CorruptStoreException>(Open);
    }

    [Fact]
    public async Task A_torn_write_is_ignored_and_nothing_durable_is_lost()
    {
        await WriteAsync();
        Assert.True(LogDamage.TearWrite(LocalMachine.At(_folder.Path)));
        await using NodeStorage again = Open();
        Assert.Equal(3, again.Log.Recover().Incarnation);
        Assert.Contains("incomplete", Assert.Single(again.RecoveryNotes).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_node_without_a_log_is_not_damaged()
    {
        Assert.False(LogDamage.FlipBit(LocalMachine.At(_folder.Path)));
        Assert.False(LogDamage.TearWrite(LocalMachine.At(_folder.Path)));
    }

    /// <summary>Writes three records, each after the one before is durable.</summary>
    private async Task WriteAsync()
    {
        await using NodeStorage storage = Open();
        for (int incarnation = 1; incarnation <= 3; incarnation++)
        {
            storage.Log.RaiseIncarnation(incarnation, _answers, incarnation);
            Assert.Equal(incarnation, _answers.Next());
        }
    }

    private NodeStorage Open() => StorageProvider.Open(
        LocalMachine.At(_folder.Path), new() { Cluster = "net", Node = NodeId.Validator(1), SegmentSize = new ByteCount(65_536) },
        failure => throw failure, TimeProvider.System);
}
