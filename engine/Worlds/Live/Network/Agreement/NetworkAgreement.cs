using System.Threading.Channels;
using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Node;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Network.Agreement;

/// <summary>Carries out the <see cref="AgreementRules"/> for one node: stores its versions, and tells its peers of them and of its
/// history. Thread-safe.</summary>
internal sealed class NetworkAgreement
{
    /// <summary>How often the node tries again what has failed, and saves its trail.</summary>
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Channel<bool> _changes =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
    private readonly NoticePace _pace;
    private readonly TaskCompletionSource<long> _ledger = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _validatorsAgreed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly AgreementRules _rules;
    private readonly NodeId _self;
    private readonly string _folder;
    private readonly int _newest;
    private readonly int _validators;
    private readonly NodeEntry _node;
    private readonly HistoryGuard _history;
    private readonly Func<DiskGeneration> _disk;
    private readonly bool _wasFounded;
    private readonly ILogger _log;
    private StoredVersions _stored;
    private int _admitted;
    private long _ownLedger;
    private (Term Term, TimeSpan At) _proposedSwitch;
    private string? _lastFailure;

    /// <summary>Reads what a node has agreed on so far.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="self">The node.</param>
    /// <param name="folder">Its data folder, which must be open.</param>
    /// <param name="disk">Reads what its disk knows of the founders.</param>
    /// <param name="node">Learns how many validators all nodes know, and proposes the <see cref="LedgerSwitch"/>.</param>
    /// <param name="history">Compares its history with those of its peers.</param>
    /// <param name="log">Receives log lines.</param>
    /// <exception cref="DataFolderException">The node has promised a version that it would not speak now.</exception>
    public NetworkAgreement(
        ExperimentDefinition experiment, NodeId self, string folder, Func<DiskGeneration> disk, NodeEntry node, HistoryGuard history,
        ILogger log)
    {
        (_self, _folder, _disk, _node, _history, _log) = (self, folder, disk, node, history, log);
        _pace = new NoticePace(self, experiment.Live.Slowdown);
        _newest = experiment.Live.ProtocolVersion ?? ProtocolVersions.Newest;
        _validators = experiment.Deployment.Nodes(NodeRole.Validator).Count();
        _rules = new AgreementRules(
            [.. experiment.Deployment.AllNodes.Where(n => n != self)], _newest, _validators, experiment.Workload.SubmitTo);
        _stored = StoredVersions.Read(LocalMachine.At(folder)) ?? new StoredVersions(ProtocolVersions.Oldest, ProtocolVersions.Oldest);
        if (_stored.Promised > _newest)
            throw new DataFolderException(FolderError.NewerFormat, folder,
                $"the network has moved on to protocol version {_stored.Promised}, but this node would speak at most version {_newest}",
                _stored.Promised > ProtocolVersions.Newest
                    ? $"Use a newer release than {ProgramRelease.Text}"
                    : "Remove `live.protocolVersion`; a network cannot go back");
        _wasFounded = disk().IsFounded;
        LearnFounders();
        history.Changed += Wake;
        Wake();
    }

    /// <summary>Completes when all nodes have exactly the validators of this node's scenario.</summary>
    public Task ValidatorsAgreed => _validatorsAgreed.Task;

    /// <summary>The versions that the node speaks with peers now.</summary>
    public VersionRange Range
    {
        get
        {
            lock (_gate)
                return new VersionRange(Math.Max(ProtocolVersions.Oldest, _stored.Promised), _newest);
        }
    }

    /// <summary>The versions now, and who is waited for.</summary>
    public ProtocolStatus Status
    {
        get
        {
            lock (_gate)
                return new(Range.Oldest, _newest, _stored.State, _self.Role == NodeRole.Validator ? [.. _rules.Awaited(_stored)] : []);
        }
    }

    /// <summary>Completes with a number that tells this ledger from all others, also from those of the same cluster name. A validator
    /// knows it from its founders, and the other nodes hear it from a validator.</summary>
    public Task<long> Ledger => _ledger.Task;

    /// <inheritdoc cref="AgreementRules.LaneUp"/>
    public void LaneUp(NodeId peer, int version) => Change(() =>
    {
        _rules.LaneUp(peer, version);
        _pace.Forget(peer);
    });

    /// <inheritdoc cref="AgreementRules.LaneDown"/>
    public void LaneDown(NodeId peer)
    {
        _history.Lost(peer);
        Change(() => _rules.LaneDown(peer));
    }

    /// <summary>A peer has opened a lane to this node, and has sent nothing on it yet.</summary>
    /// <param name="peer">The peer.</param>
    /// <param name="incarnation">Tells this start of the peer from others.</param>
    /// <param name="version">The version of the lane.</param>
    public void Greeted(NodeId peer, long incarnation, int version) =>
        _history.Greeted(peer, incarnation, compares: version >= ProtocolVersions.WithHistories);

    /// <summary>A peer sent a notice. The promises of one with another history are those of another network.</summary>
    public void Heard(NodeId peer, PeerNotice notice)
    {
        if (!_history.Heard(peer, notice))
        {
            Wake();
            return;
        }
        if (notice.Ledger != 0)
            _ledger.TrySetResult(notice.Ledger);
        Change(() => _rules.Heard(peer, notice));
    }

    /// <summary>Acts on changes until it is stopped. It waits for the disk, so it must not run on the node's loop.</summary>
    /// <param name="send">Sends a notice to a peer.</param>
    /// <param name="time">Clock for the pauses between notices.</param>
    /// <param name="stop">Stops it.</param>
    public async Task RunAsync(Func<NodeId, PeerNotice, SendResult> send, TimeProvider time, CancellationToken stop)
    {
        long began = time.GetTimestamp();
        using ITimer timer = time.CreateTimer(_ => Wake(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        while (await _changes.Reader.ReadAsync(stop).ConfigureAwait(false))
        {
            TimeSpan now = time.GetElapsedTime(began);
            LearnFounders();
            _history.Judge();
            Advance();
            Tell(send, now);
            Admit();
            ProposeSwitch(now);
            _history.Save();
            timer.Change(_history.IsComparing ? NoticePace.Soon : RetryAfter, Timeout.InfiniteTimeSpan);
        }
    }

    private void Wake() => _changes.Writer.TryWrite(true);

    private void Change(Action change)
    {
        lock (_gate)
            change();
        Wake();
    }

    /// <summary>Takes what the disk of a validator knows of the founders. Other nodes have none to go by.</summary>
    private void LearnFounders()
    {
        if (_ownLedger != 0 || _self.Role != NodeRole.Validator || _disk() is not { Founders: { } founders } disk)
            return;
        // Founders draw their disk generations at random. The lowest bit keeps the number from being 0.
        _ownLedger = founders.Aggregate(0L, (mixed, founder) => mixed ^ founder.DiskGeneration) | 1;
        _ledger.TrySetResult(_ownLedger);
        _history.Found(_ownLedger);
        lock (_gate)
            _rules.IsFounder = !_wasFounded && disk.NumberOf(_self) == disk.Number;
    }

    /// <summary>A folder whose history is in doubt stays as it is, so that the release that wrote it still opens it.</summary>
    private void Advance()
    {
        StoredVersions next;
        lock (_gate)
            next = _rules.Next(_stored);
        if (next == _stored || _history.Obstacle is not null)
            return;
        try
        {
            next.Write(LocalMachine.At(_folder));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (failure.Message != _lastFailure)
                _log.Warn($"cannot record protocol version {next.Promised} in {_folder}, and keeps trying: {failure.Message}");
            _lastFailure = failure.Message;
            return;
        }
        if (next.State > _stored.State)
            _log.Inform($"all nodes speak protocol version {next.State}; the network uses it from now on, and cannot go back");
        lock (_gate)
            _stored = next;
    }

    private void Tell(Func<NodeId, PeerNotice, SendResult> send, TimeSpan now)
    {
        KeyValuePair<NodeId, int>[] lanes;
        lock (_gate)
            lanes = [.. _rules.Connected.Where(c => c.Value >= ProtocolVersions.WithNotices)];
        foreach ((NodeId peer, int version) in lanes)
        {
            (HistoryNotice Notice, bool IsAwaited)? history = version >= ProtocolVersions.WithHistories ? _history.NoticeFor(peer) : null;
            var notice = new PeerNotice(_stored.Promised, _stored.State, _validators) { Ledger = _ownLedger, History = history?.Notice };
            lock (_gate)
            {
                // The lane may be another one by now, of an older release.
                if (_rules.Connected.GetValueOrDefault(peer) != version || !_pace.Take(peer, notice, history?.IsAwaited == true, now))
                    continue;
            }
            if (send(peer, notice) != SendResult.Full)
                continue;
            lock (_gate)
                _pace.Forget(peer);
        }
    }

    /// <summary>A leader begins ledger version 3 once all nodes have promised to know it. It repeats that until the entry is applied,
    /// because a leader under load may refuse it.</summary>
    private void ProposeSwitch(TimeSpan now)
    {
        if (_stored.State < ProtocolVersions.WithHistories || _history.LeadsWithoutSwitch is not { } term
            || (term == _proposedSwitch.Term && now - _proposedSwitch.At < RetryAfter))
            return;
        _proposedSwitch = (term, now);
        _node.Operate(new OperationRequest(LedgerSwitch.Operation, Attempt: 0));
    }

    private void Admit()
    {
        int? known;
        lock (_gate)
        {
            known = _rules.KnownValidators;
            if (_rules.AreValidatorsAgreed())
                _validatorsAgreed.TrySetResult();
        }
        if (known is not { } count || count == _admitted)
            return;
        _admitted = count;
        _node.AdmitValidators(count);
    }
}
