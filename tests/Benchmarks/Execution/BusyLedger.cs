using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using Aurigraph.Node;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Scenarios;
using Aurigraph.Worlds;

namespace Aurigraph.Benchmarks.Contracts;

/// <summary>Accounts in memory, an executor, and batches that it executes in turn.</summary>
internal sealed class BusyLedger
{
    private const int BatchTransactions = 5_000;

    /// <summary>Enough that neither a batch nor its accounts are still in a core's cache at its next turn, as on a real node.</summary>
    private const int Batches = 20;

    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(300);

    private readonly AccountBook _accounts;
    private readonly CallExecutor _executor;
    private readonly Execution[] _batches;
    private int _next;

    /// <summary>Draws the batches from the mix of an experiment.</summary>
    public BusyLedger(ExperimentDefinition experiment, IComputePort compute, int threads)
    {
        NodeSettings own = new NodeSettingsBuilder(experiment).Build(experiment.Deployment.Containers[0], 0);
        NodeSettings settings = LedgerSetup.WithLedger(own, experiment) with { ApplyParallelism = threads };
        var source = new TransferSource(experiment, keys: null, driver: 1);
        _accounts = new AccountBook(settings.Accounts!);
        _executor = new CallExecutor(settings, compute, watch: null);
        _batches = [.. Enumerable.Range(1, Batches).Select(sequence => Draw(source, new BatchId(settings.Self, 1, sequence)))];
    }

    /// <summary>One validator whose contracts each take the given time.</summary>
    public static ExperimentDefinition ExperimentOf(int microseconds)
    {
        ScenarioReading reading = ScenarioReader.Read(RepositoryFolder.PathOf("tests/Benchmarks/Execution/one-validator.yaml"),
            [FormattableString.Invariant($"workload.mix[0].cpu={microseconds}us")]);
        return reading.IsValid ? reading.Experiment : throw new InvalidOperationException($"{reading.Errors[0]}");
    }

    /// <summary>Executes batches for a short time, and returns the transactions per second.</summary>
    public double Saturate()
    {
        var clock = Stopwatch.StartNew();
        long executed = 0;
        for (; clock.Elapsed < Turn; executed += BatchTransactions)
            _executor.Run(_batches[_next++ % Batches], _accounts);
        return executed / clock.Elapsed.TotalSeconds;
    }

    private Execution Draw(TransferSource source, BatchId id)
    {
        byte[] content = source.Next(BatchTransactions);
        var reference = new BatchReference(id, default(BatchDigest), BatchTransactions, content.Length);
        return new Execution(new BatchBody(reference, new Payload(content.Length, content)), source.Size) { Executor = _executor };
    }
}
