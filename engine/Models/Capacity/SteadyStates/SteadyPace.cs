using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>The pace at which a steady load adds to logs, archives and state.</summary>
/// <param name="Tps">Transactions per second.</param>
/// <param name="EntriesPerSecond">Log entries that were committed per second of the window.</param>
/// <param name="BytesPerSecond">Bytes of transactions with their signatures per second.</param>
/// <param name="LoadedSeconds">How many seconds of the full load the run had offered at the end of its window.</param>
internal sealed record SteadyPace(double Tps, double EntriesPerSecond, double BytesPerSecond, double LoadedSeconds)
{
    /// <summary>Bytes of the transactions of a batch.</summary>
    public double BytesPerEntry => EntriesPerSecond > 0 ? BytesPerSecond / EntriesPerSecond : 0;

    /// <summary>Takes the pace from a run. The rate is the stated one where that is its mean, because a short window has noise.</summary>
    public static SteadyPace Of(ExperimentDefinition experiment, RunResult result)
    {
        Workload load = experiment.Workload;
        double tps = load is { Retry: null, Burst: null, Closed: null, Arrival: ArrivalProcess.Poisson or ArrivalProcess.Constant }
            ? load.PeakRate : result.Throughput.OfferedTps;
        return new SteadyPace(tps, result.Consensus.CommittedEntries / experiment.Duration.Seconds,
            tps * experiment.TransactionBytes, tps > 0 ? result.Throughput.Submitted / tps : 0);
    }
}
