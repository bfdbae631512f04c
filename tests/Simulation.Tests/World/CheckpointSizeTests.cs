using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Simulation.Tests.World;

public sealed class CheckpointSizeTests
{
    [Fact]
    public void Each_checkpoint_also_writes_the_recent_transfers_unless_nonces_are_ordered()
    {
        const int Recent = RecentTransfers.Capacity * Transfer.MinSize;
        const string Whole = "state: memory, checkpointInterval: 1s";
        double withoutRecent = BytesPerSecond($"{Whole}, nonces: ordered");

        Given.Within(0.1, Recent, BytesPerSecond($"{Whole}, nonces: any") - withoutRecent);
        Given.Within(0.1, Recent / 0.75, BytesPerSecond("state: memory, nonces: any") - withoutRecent);
    }

    private static double BytesPerSecond(string storage) => Given.Result($$"""
        warmup: 3s
        duration: 15s
        deployment: { containers: [ { role: validator, cores: 2, memory: 1GB } ] }
        crypto: { scheme: none }
        costs: skylake-2ghz
        storage: { {{storage}} }
        workload: { submitTo: validator, arrival: constant, accounts: { count: 10 }, stages: [ { rate: 5K/s, for: rest } ] }
        """).Storage.WrittenBytesPerSecond;
}
