using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Audits;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Testbed.Tests;

/// <summary>A driver has made 100 transfers, and a ledger has applied the first 60.</summary>
public sealed class TransferSumTests
{
    private const int Applied = 60;

    private readonly ExperimentDefinition _experiment = ScenarioReader.ReadText("""
        schema: aurigraph.sim/1
        name: sum
        deployment: { containers: [ { role: validator, cores: 1, memory: 1GB }, { role: business, cores: 1, memory: 1GB } ] }
        workload: { accounts: { count: 20 }, stages: [ { rate: 10/s, for: rest } ] }
        """, "sum.yaml").Experiment!;

    private readonly TransferSource _source;
    private readonly AccountBook _ledger;

    public TransferSumTests()
    {
        _source = new TransferSource(_experiment, null, 1);
        _ledger = new AccountBook(LedgerSetup.AccountsOf(_experiment));
        byte[] made = _source.Next(100);
        for (int i = 0; i < Applied; i++)
            _ledger.Apply(Transfer.Read(made.AsSpan(i * _source.Size)));
    }

    [Fact]
    public void The_acknowledged_transfers_add_up_to_the_balances() => Assert.Equal(_ledger.Hash, Sum(skipped: 0, Applied));

    [Fact]
    public void As_many_other_transfers_do_not() => Assert.NotEqual(_ledger.Hash, Assert.NotNull(Sum(skipped: 1, Applied)));

    [Fact]
    public void There_is_no_sum_while_a_committed_transfer_is_unknown() => Assert.Null(Sum(skipped: 0, Applied - 1));

    private ulong? Sum(ulong skipped, long acknowledged) =>
        new TransferSum(_experiment, [_source], [(_source.FirstNonce + skipped, acknowledged)]).BalancesHash(Applied, new LogIndex(9), []);
}
