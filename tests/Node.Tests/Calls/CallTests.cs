using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using TransferOutcome = Aurigraph.Node.Ledger.TransferOutcome;

namespace Aurigraph.Node.Tests.Calls;

public sealed class CallTests
{
    private static readonly AccountSettings Accounts = new(8, 100);
    private static readonly CallRules Rules = new(8, SignatureBytes: 0, BytesMax: 500) { Kinds = 1, CpuNsMax = 1_000 };

    [Fact]
    public void A_call_has_the_documented_layout()
    {
        byte[] bytes = new byte[56];

        Call.Write(bytes, new Transaction { Kind = 3, Signer = 7, Writes = [7, 2], Reads = [5], Data = [0xAB] }, nonce: 9);

        const string Content = "0200" + "0100" + "01000000" + "070000000200000005000000" + "AB";
        string digest = Convert.ToHexString(System.Security.Cryptography.SHA256.HashData(Convert.FromHexString(Content)))[..16];
        Assert.Equal($"07000000000000003800000343414C82{digest}0900000000000000{Content}000000", Convert.ToHexString(bytes));
    }

    [Fact]
    public void Calls_and_transfers_are_found_wherever_they_end()
    {
        byte[] batch = [.. StandIn(300), .. new byte[100], .. StandIn(80), .. StandIn(90)[..89]];

        Assert.Equal([0..300, 300..400, 400..480], new TransactionRanges(batch, 100).ToArray());
    }

    [Fact]
    public void A_node_refuses_a_call_in_which_any_bit_of_its_length_or_content_is_wrong()
    {
        Assert.Null(Rules.FaultOf(StandIn(72)));
        foreach (int bit in Enumerable.Range(8 * 8, 8 * 64).Where(bit => bit / 8 is < 24 or >= 32))
        {
            byte[] damaged = StandIn(72);
            damaged[bit / 8] ^= (byte)(1 << (bit % 8));
            Assert.NotNull(Rules.FaultOf(damaged));
        }
    }

    [Theory]
    [InlineData(501, 0, 1, "has 501 bytes")]
    [InlineData(72, 1_001, 1, "too much CPU time")]
    [InlineData(72, 0, 0, "no calls of kind 0")]
    public void A_node_refuses_calls_beyond_its_scenario(int size, long cpuNs, int kinds, string error) =>
        Assert.Contains(error, (Rules with { Kinds = kinds }).FaultOf(StandIn(size, cpuNs))?.Error, StringComparison.Ordinal);

    [Fact]
    public void Transfers_have_the_same_results_through_the_application_as_applied_directly()
    {
        var draws = new SeededGenerator(1);
        (AccountBook direct, AccountBook through) = (new(Accounts), new(Accounts));
        var lane = new ExecutionLane(new Payments(), Accounts);
        byte[] bytes = new byte[Transfer.MinSize];
        for (int i = 0; i < 5_000; i++)
        {
            var transfer = new Transfer(draws.NextInt64(10) - 1, draws.NextInt64(10) - 1, draws.NextInt64(150) - 5, 0);
            transfer.Write(bytes);
            Assert.Equal((direct.Apply(transfer), direct.Hash), (lane.Run(bytes, through) == TransferOutcome.Applied, through.Hash));
        }
    }

    [Theory]
    [InlineData("succeeds", TransferOutcome.Applied)]
    [InlineData("declines", TransferOutcome.Uncovered)]
    [InlineData("throws", TransferOutcome.Invalid)]
    [InlineData("reads another account", TransferOutcome.Invalid)]
    [InlineData("changes what it reads", TransferOutcome.Invalid)]
    [InlineData("hides its error", TransferOutcome.Invalid)]
    public void Only_a_transaction_that_succeeds_changes_its_accounts(string behaviour, TransferOutcome expected)
    {
        var book = new AccountBook(Accounts);
        byte[] bytes = new byte[48];
        Call.Write(bytes, new Transaction { Writes = [1], Reads = [2] }, nonce: 1);

        Assert.Equal(expected, new ExecutionLane(new Behaving(behaviour), Accounts).Run(bytes, book));
        Assert.Equal(expected == TransferOutcome.Applied ? 807 : 800, book.Total);
    }

    [Fact]
    public void A_transaction_is_ready_exactly_when_all_earlier_ones_that_it_conflicts_with_have_finished()
    {
        var draws = new SeededGenerator(2);
        var graph = new ConflictGraph();
        int[] Some() => [.. Enumerable.Range(0, (int)draws.NextInt64(3)).Select(_ => (int)draws.NextInt64(12))];
        for (int round = 0; round < 100; round++)
        {
            (int[] Writes, int[] Reads)[] batch = [.. Enumerable.Range(0, 20).Select(_ => (Some(), Some()))];
            bool Changes(int one, int other) => batch[one].Writes.Intersect(batch[other].Writes.Concat(batch[other].Reads)).Any();
            foreach ((int[] writes, int[] reads) in batch)
                graph.Add(new Transaction { Writes = writes, Reads = reads });
            for (List<int> open = [.. Enumerable.Range(0, batch.Length)], running = []; open.Count > 0;)
            {
                while (graph.Ready > 0)
                    running.Add(graph.Take());
                Assert.Equal(open.Where(t => !open.Exists(e => e < t && (Changes(e, t) || Changes(t, e)))), running.Order());
                int done = running[(int)draws.NextInt64(running.Count)];
                graph.Finish(done);
                open.Remove(done);
                running.Remove(done);
            }
        }
    }

    [Fact]
    public void Large_calls_cannot_fill_a_mempool_that_expects_small_transfers()
    {
        var mempool = new Mempool(Given.Origin);
        while (mempool.Transactions < 1_000 && mempool.HasRoomForSizes(1, 60_000))
            mempool.Take(1, 60_000);

        Assert.InRange(mempool.Transactions, 30, 40);
        Assert.True(mempool.HasRoomForSizes(1, Given.TransactionBytes));
    }

    private static byte[] StandIn(int size, long cpuNs = 0)
    {
        byte[] bytes = new byte[size], data = [.. new long[] { 5, 0, cpuNs }.SelectMany(BitConverter.GetBytes)];
        Call.Write(bytes, new Transaction { Signer = 1, Writes = [1, 2], Data = data }, nonce: 1);
        return bytes;
    }

    private sealed class Behaving(string behaviour) : IApplication
    {
        public string Name => "behaving";

        public int Version => 1;

        public IReadOnlyList<string> Kinds => ["any"];

        public void Generate(TransactionDraft draft) => draft.Writes(1);

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => after.Total > before.Total;

        public bool Execute(Transaction transaction, AccountValues values)
        {
            values[1] += 7;
            return behaviour switch
            {
                "throws" => throw new FormatException(),
                "reads another account" => values[3] > 0,
                "changes what it reads" => ++values[2] > 0,
                "hides its error" => Record.Exception(() => values[3]) is not null,
                _ => behaviour == "succeeds",
            };
        }
    }
}
