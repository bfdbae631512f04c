using Aurigraph.Experiment.Faults;
using Aurigraph.Live.Load;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Audits;
using Aurigraph.Testbed.Processes;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>A machine of a live run: its nodes, their disks, and the driver that loads them. A driver is on the host of its nodes, so
/// finality is read from one clock.
/// <para>The journals of a host appear in the folder of the run. When a call returns, they hold all that happened before it. Calls to a
/// lost host return at once and do nothing.</para></summary>
public interface IRunHost : INodeProcess
{
    /// <summary>The machine.</summary>
    HostMachine Machine { get; }

    /// <summary>What the run knows of it by now.</summary>
    HostState State { get; }

    /// <summary>How its clock relates to that of the run, from all comparisons so far.</summary>
    HostClock Clock { get; }

    /// <summary>The transactions that were acknowledged to its driver.</summary>
    Acknowledgements Acknowledged { get; }

    /// <summary>The files on the run's own machine with the output of its processes.</summary>
    IReadOnlyList<string> Logs { get; }

    /// <summary>Returns the finality of the transactions that were acknowledged since the last call.</summary>
    LatencyHistogram TakeRecentFinality();

    /// <summary>Changes the disk of a killed node to what it finds at its restart.</summary>
    /// <returns>Whether that has damaged durable data.</returns>
    Task<bool> ChangeDiskAsync(NodeId node, DiskAfterCrash disk);

    /// <summary>Connects the driver to those of the nodes that admit transactions, and signs the first ones.</summary>
    Task ConnectDriverAsync(CancellationToken cancellation);

    /// <summary>Submits the load from an instant of the host's clock on.</summary>
    void StartLoad(VirtualTime start);

    /// <summary>Stops submitting.</summary>
    /// <param name="submitsRest">Whether transactions that a busy machine made late are submitted first.</param>
    Task EndLoadAsync(bool submitsRest);

    /// <summary>Disconnects the driver. No acknowledgement is counted after that.</summary>
    Task DisconnectDriverAsync();

    /// <summary>Returns what the limits of its containers did; null if the host is lost.</summary>
    Task<HostLimits?> LimitsAsync();

    /// <summary>Reads the disks of stopped validators; null if the host is lost. Those without a data folder are left out.</summary>
    Task<IReadOnlyList<DiskSurvey>?> SurveyAsync(IReadOnlyList<NodeId> nodes);

    /// <summary>Reads the log of a stopped validator up to an index, and looks for acknowledged transactions in it; null if the host is
    /// lost.</summary>
    Task<LogCount?> CountAsync(NodeId holder, LogIndex upTo, IReadOnlyList<(ulong First, long Count)> acknowledged);
}
