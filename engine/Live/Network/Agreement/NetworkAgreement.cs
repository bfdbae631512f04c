using System.Threading.Channels;
using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Network.Agreement;

/// <summary>Carries out the <see cref="AgreementRules"/> for one node: stores its versions, and tells its peers. Thread-safe.</summary>
internal sealed class NetworkAgreement
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Channel<bool> _changes =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
    private readonly HashSet<NodeId> _told = [];
    private readonly TaskCompletionSource<long> _ledger = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _validatorsAgreed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly AgreementRules _rules;
    private readonly NodeId _self;
    private readonly string _folder;
    private readonly int _newest;
    private readonly int _validators;
    private readonly Action<int> _admit;
    private readonly ILogger _log;
    private StoredVersions _stored;
    private int _admitted;
    private long _ownLedger;
    private string? _lastFailure;

    /// <summary>Reads what a node has agreed on so far.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="self">The node.</param>
    /// <param name="folder">Its data folder, which must be open.</param>
    /// <param name="admit">Learns how many validators all nodes know, whenever that changes.</param>
    /// <param name="log">Receives log lines.</param>
    /// <exception cref="DataFolderException">The node has promised a version that it would not speak now.</exception>
    public NetworkAgreement(ExperimentDefinition experiment, NodeId self, string folder, Action<int> admit, ILogger log)
    {
        (_self, _folder, _admit, _log) = (self, folder, admit, log);
        _newest = experiment.Live.ProtocolVersion ?? ProtocolVersions.Newest;
        _validators = experiment.Deployment.Nodes(NodeRole.Validator).Count();
        _rules = new AgreementRules([.. experiment.Deployment.AllNodes.Where(n => n != self)], _newest, _validators);
        _stored = StoredVersions.Read(folder) ?? new StoredVersions(ProtocolVersions.Oldest, ProtocolVersions.Oldest);
        if (_stored.Promised > _newest)
            throw new DataFolderException(FolderError.NewerFormat, folder,
                $"the network has moved on to protocol version {_stored.Promised}, but this node would speak at most version {_newest}",
                _stored.Promised > ProtocolVersions.Newest
                    ? $"Use a newer release than {ProgramRelease.Text}"
                    : "Remove `live.protocolVersion`; a network cannot go back");
        _changes.Writer.TryWrite(true);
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

    /// <summary>Takes what the disk of a validator knows of the founders. Other nodes have none to go by.</summary>
    public void Found(DiskGeneration disk)
    {
        if (_self.Role != NodeRole.Validator || disk.Founders is not { } founders)
            return;
        // Founders draw their disk generations at random. The lowest bit keeps the number from being 0.
        long ledger = founders.Aggregate(0L, (mixed, founder) => mixed ^ founder.DiskGeneration) | 1;
        _ledger.TrySetResult(ledger);
        Change(() =>
        {
            if (_ownLedger != ledger)
                _told.Clear();
            _ownLedger = ledger;
        });
    }

    /// <inheritdoc cref="AgreementRules.LaneUp"/>
    public void LaneUp(NodeId peer, int version) => Change(() =>
    {
        _rules.LaneUp(peer, version);
        _told.Remove(peer);
    });

    /// <inheritdoc cref="AgreementRules.LaneDown"/>
    public void LaneDown(NodeId peer) => Change(() => _rules.LaneDown(peer));

    /// <inheritdoc cref="AgreementRules.Heard"/>
    public void Heard(NodeId peer, PeerNotice notice)
    {
        if (notice.Ledger != 0)
            _ledger.TrySetResult(notice.Ledger);
        Change(() => _rules.Heard(peer, notice));
    }

    /// <summary>Acts on changes until it is stopped. It waits for the disk, so it must not run on the node's loop.</summary>
    /// <param name="send">Sends a notice to a peer.</param>
    /// <param name="time">Clock for the pause before another attempt.</param>
    /// <param name="stop">Stops it.</param>
    public async Task RunAsync(Func<NodeId, PeerNotice, SendResult> send, TimeProvider time, CancellationToken stop)
    {
        while (await _changes.Reader.ReadAsync(stop).ConfigureAwait(false))
        {
            while (!TryAdvance() || !TryTell(send))
                await Task.Delay(RetryAfter, time, stop).ConfigureAwait(false);
            Admit();
        }
    }

    private void Change(Action change)
    {
        lock (_gate)
            change();
        _changes.Writer.TryWrite(true);
    }

    private bool TryAdvance()
    {
        StoredVersions next;
        lock (_gate)
            next = _rules.Next(_stored);
        if (next == _stored)
            return true;
        try
        {
            next.Write(_folder);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (failure.Message != _lastFailure)
                _log.Warn($"cannot record protocol version {next.Promised} in {_folder}, and keeps trying: {failure.Message}");
            _lastFailure = failure.Message;
            return false;
        }
        if (next.State > _stored.State)
            _log.Inform($"all nodes speak protocol version {next.State}; the network uses it from now on, and cannot go back");
        lock (_gate)
        {
            _stored = next;
            _told.Clear();
        }
        return true;
    }

    private bool TryTell(Func<NodeId, PeerNotice, SendResult> send)
    {
        NodeId[] untold;
        PeerNotice notice;
        lock (_gate)
        {
            untold = [.. _rules.Connected.Where(c => c.Value >= ProtocolVersions.WithNotices).Select(c => c.Key).Except(_told)];
            _told.UnionWith(untold);
            notice = new PeerNotice(_stored.Promised, _stored.State, _validators) { Ledger = _ownLedger };
        }
        NodeId[] full = [.. untold.Where(peer => send(peer, notice) == SendResult.Full)];
        lock (_gate)
            _told.ExceptWith(full);
        return full.Length == 0;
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
        _admit(count);
    }
}
