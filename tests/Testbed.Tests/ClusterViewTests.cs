using Aurigraph.Consensus.Membership;
using Aurigraph.Live.Journal;
using Aurigraph.Live.Time;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed.Tests;

public sealed class ClusterViewTests : IDisposable
{
    // The view checks for new files periodically.
    private const int UpdatesUntilNewFilesAreSeen = 10;

    private static readonly NodeId Node = NodeId.Validator(1);
    private static readonly NodeId Other = NodeId.Validator(2);
    private readonly string _folder = Directory.CreateTempSubdirectory("journal-").FullName;
    private readonly ClusterView _view;

    public ClusterViewTests() => _view = new ClusterView(new Dictionary<NodeId, string> { [Node] = _folder }, [Node], QuorumRule.Majority);

    public void Dispose()
    {
        _view.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public void Entries_applied_before_a_disk_loss_do_not_count_afterwards()
    {
        using (var journal = new MappedJournal(_folder))
        {
            Applied(journal, 1);
            Update();
            Assert.Empty(_view.Lagging([Node]));
            Fill(journal); // Later records are in a file that the view has not seen yet.
            Applied(journal, 9);
        }
        _view.Died(Node);
        Update();
        Assert.Equal([Node], _view.Lagging([Node]));

        using var next = new MappedJournal(_folder);
        Probe(next).On(new Restarted(Node, LedgerState.Empty with { Applied = new LogIndex(7) }));
        Update();
        Assert.Equal([Node], _view.Lagging([Node]));
        Applied(next, 8);
        Applied(next, 9);
        Update();
        Assert.Empty(_view.Lagging([Node]));
    }

    [Fact]
    public void A_validator_that_lost_its_disk_is_returning_until_it_votes_again()
    {
        using var journal = new MappedJournal(_folder);
        JournalProbe probe = Probe(journal);
        probe.On(new DiskGenerationBegan(Node, 5));
        probe.On(new ConfigurationAdopted(Node, LogIndex.Zero, Voting(5)));
        Update();
        Assert.Empty(_view.Rejoining([Node]));

        _view.Died(Node);
        Assert.Equal([Node], _view.Rejoining([Node]));
        probe.On(new DiskGenerationBegan(Node, 6));
        Update();
        Assert.Equal([Node], _view.Rejoining([Node]));

        probe.On(new ConfigurationAdopted(Node, new LogIndex(3), new MemberConfiguration([Other], [Node], diskGenerations: DiskGenerationOfNode(6))));
        Update();
        Assert.Equal([Node], _view.Rejoining([Node]));
        probe.On(new ConfigurationAdopted(Node, new LogIndex(4), Voting(6)));
        Update();
        Assert.Empty(_view.Rejoining([Node]));
    }

    private static MemberConfiguration Voting(long diskGeneration) => new([Node, Other], diskGenerations: DiskGenerationOfNode(diskGeneration));

    private static Func<NodeId, long> DiskGenerationOfNode(long diskGeneration) => node => node == Node ? diskGeneration : 1;

    private void Update()
    {
        for (int i = 0; i < UpdatesUntilNewFilesAreSeen; i++)
            _view.Update();
    }

    private static void Applied(MappedJournal journal, long index) =>
        Probe(journal).On(new Applied(Node, new LogIndex(index), null, IsSkipped: false, StateHash: 0));

    private static JournalProbe Probe(MappedJournal journal) => new(MonotonicClock.Instance, journal);

    private static void Fill(MappedJournal journal)
    {
        for (int i = 0; i < 40; i++)
            journal.Add(new byte[1_000_000]);
    }
}
