using Aurigraph.Experiment;
using Aurigraph.Live.Compute;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Benchmarks.Contracts;

/// <summary>Measures what two threads lose by sharing one batch. The peer is two executors with one thread each, which share nothing. The
/// two sides take short turns, and a ratio compares two neighbouring turns.</summary>
internal static class ExecutorComparison
{
    private const int Threads = 2;
    private const int WarmupTurns = 5;
    private const int Turns = 15;

    private static readonly int[] ContractMicroseconds = [2, 5, 20, 200];

    /// <summary>Prints a table.</summary>
    public static void Run()
    {
        Console.WriteLine("| contract | one executor on two threads, TPS | two independent executors, TPS | ratio | its quartiles |");
        Console.WriteLine("| ---: | ---: | ---: | ---: | ---: |");
        foreach (int microseconds in ContractMicroseconds)
            Console.WriteLine(RowOf(microseconds));
    }

    private static string RowOf(int microseconds)
    {
        ExperimentDefinition experiment = BusyLedger.ExperimentOf(microseconds);
        using var compute = new ThreadedCompute(Threads, failure => Environment.FailFast("A contract has failed.", failure));
        BusyLedger[] shared = [new BusyLedger(experiment, compute, Threads)];
        BusyLedger[] independent = [.. Enumerable.Range(0, Threads).Select(_ => new BusyLedger(experiment, compute, threads: 1))];
        (double Shared, double Independent)[] turns =
            [.. Enumerable.Range(0, WarmupTurns + Turns).Select(_ => (RateOf(shared), RateOf(independent))).ToList().Skip(WarmupTurns)];
        double[] ratios = Array.ConvertAll(turns, turn => turn.Shared / turn.Independent);
        (double together, double apart) = (turns.Select(t => t.Shared).Median(), turns.Select(t => t.Independent).Median());
        return FormattableString.Invariant($"| {microseconds} us | {together:N0} | {apart:N0} | {ratios.Median():0.00} ")
            + FormattableString.Invariant($"| {ratios.LowerQuartile():0.00} to {ratios.UpperQuartile():0.00} |");
    }

    private static double RateOf(BusyLedger[] ledgers)
    {
        Task<double>[] running = Array.ConvertAll(ledgers, ledger =>
            Task.Factory.StartNew(ledger.Saturate, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        return running.Sum(task => task.GetAwaiter().GetResult());
    }
}
