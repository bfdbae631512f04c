using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients;

namespace Aurigraph.Live.Load.Clients;

/// <summary>Carries out what a <see cref="TransactionLoad"/> decides, on real nodes, and brings it their answers. Only the thread of the
/// loop calls it.</summary>
/// <param name="loop">Runs the clients.</param>
/// <param name="drivers">The connection to each node that these clients load.</param>
/// <param name="watches">The readiness of these nodes; empty if the clients do not ask for it.</param>
/// <param name="latenessMax">How late an open load may be sent.</param>
internal sealed class DrivenOrigins(
    ClientLoop loop, IReadOnlyDictionary<NodeId, OriginDriver> drivers, IReadOnlyDictionary<NodeId, ReadinessWatch> watches,
    Duration latenessMax) : IClientNetwork
{
    /// <summary>The clients; null before the start.</summary>
    public TransactionLoad? Load { get; private set; }

    /// <inheritdoc/>
    public Duration Latency => Duration.Zero;

    /// <inheritdoc/>
    public Duration SendingTime => Duration.Zero;

    /// <inheritdoc/>
    public bool Pauses => true;

    /// <inheritdoc/>
    public Duration Pause { get; init; } = Granularity.SubmissionPause;

    /// <inheritdoc/>
    public bool ChecksReadiness => watches.Count > 0;

    /// <inheritdoc/>
    /// <remarks>A leader that is cut off takes itself for the leader for a while, but falls behind the new one.</remarks>
    public NodeId Leader => watches.Where(watch => watch.Value.Latest.Leads && IsConnected(watch.Key))
        .OrderByDescending(watch => watch.Value.Latest.CommitIndex).Select(watch => watch.Key).FirstOrDefault(NodeId.None);

    /// <summary>Starts the clients.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="origins">All admitting nodes, in the order of their names.</param>
    public void Start(ExperimentDefinition experiment, IReadOnlyList<NodeId> origins)
    {
        var load = new TransactionLoad(loop, this, experiment, origins, new SeededGenerator(experiment.Seed));
        Load = load;
        foreach ((NodeId node, OriginDriver driver) in drivers)
            driver.Abandoned += count => loop.Post(() => load.OnAbandoned(node, count));
    }

    /// <inheritdoc/>
    public bool Serves(NodeId node) => drivers.ContainsKey(node);

    /// <inheritdoc/>
    public bool IsConnected(NodeId node) => drivers[node].IsConnected;

    /// <inheritdoc/>
    public bool? IsReady(NodeId node) => watches[node].Latest.IsReady;

    /// <inheritdoc/>
    public bool IsSilent(NodeId node) => watches[node].IsSilent;

    /// <inheritdoc/>
    public Duration? DownFor(NodeId node) => IsConnected(node) ? null : new Duration(long.MaxValue);

    /// <inheritdoc/>
    public bool LeavesOut(TransactionGroup group)
    {
        bool isTooLate = loop.Lateness > latenessMax;
        if (isTooLate)
            drivers.Values.First().LeaveOut(group.Count);
        return isTooLate;
    }

    /// <inheritdoc/>
    public TransactionGroup Make(NodeId node, TransactionGroup group) => drivers[node].Fill(group);

    /// <inheritdoc/>
    public void Send(NodeId node, TransactionGroup group)
    {
        OriginDriver driver = drivers[node];
        driver.NoteLateness(loop.Lateness);
        for (TransactionGroup? rest = group; rest is not null;)
        {
            (TransactionGroup part, rest) = rest.Count > driver.SubmissionMax ? rest.Split(driver.SubmissionMax) : (rest, null);
            driver.Submit(DueTimesOf(part), part.Content, AnswersTo(node, part));
        }
    }

    /// <inheritdoc/>
    public void NoteCopies(NodeId node, TransactionGroup group) => drivers[node].NoteCopies(DueTimesOf(group));

    /// <inheritdoc/>
    public void NoteRetry(Retried retry) => drivers[retry.Node].Note(retry with { Group = new TransactionGroup(DueTimesOf(retry.Group)) });

    /// <inheritdoc/>
    public void Refuse(NodeId node, TransactionGroup group)
    {
        drivers[node].Refuse(DueTimesOf(group), RejectionReason.Unreachable);
        AnswersTo(node, group)?.OnRejected(0, group.Count, RejectionReason.Unreachable);
    }

    private long[] DueTimesOf(TransactionGroup group) => [.. group.Scheduled.ToArray().Select(due => due + loop.Start.Nanoseconds)];

    private Answers? AnswersTo(NodeId node, TransactionGroup group) =>
        Load is { WaitsForAnswers: true } load ? new Answers(loop, load, node, group) : null;

    /// <summary>Brings the answers for one submission from any thread to the loop.</summary>
    private sealed class Answers(ClientLoop loop, TransactionLoad load, NodeId node, TransactionGroup group) : ISubmitter
    {
        public void OnFinal(int first, int count) => loop.Post(() => load.OnFinal(node, [group.Part(first, count)]));

        public void OnRejected(int first, int count, RejectionReason reason) =>
            loop.Post(() => load.OnRejected(node, group.Part(first, count), count, reason));
    }
}
