using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.Simulation.Clients;

/// <summary>One of the transactions with which a run closes. It is sent until its node takes it, and must then get its outcome.</summary>
/// <param name="node">The node that it goes to.</param>
/// <param name="kind">Its kind, for messages.</param>
/// <param name="ledger">Knows which entries the node has executed; null without full detail.</param>
internal sealed class LastTransaction(SimulatedNode node, string kind, LedgerAudit? ledger = null) : IOutcomeReader
{
    private string? _id;
    private LogIndex? _executedAfter;
    private int _restarts = node.Restarts;
    private bool _isUnderWay;
    private bool _isFinal;
    private TransferOutcome _outcome;

    /// <summary>Its bytes; null without full detail.</summary>
    public byte[]? Bytes { get; init; }

    /// <summary>Whether it is sent alone and its status is polled. Otherwise it is a batch of one.</summary>
    public bool IsAlone { get; init; }

    /// <summary>What it still lacks, as a clause; null if nothing.</summary>
    public string? Lack => !_isFinal ? $"a last {kind} at {node.Id} {(_isUnderWay ? "is not final" : "is refused")}"
        : IsExecutedByNode && _outcome == TransferOutcome.Unknown ? $"a last {kind} at {node.Id} has no outcome"
        : null;

    /// <summary>A node that loads a snapshot meanwhile may skip the entry, and then knows no outcome.</summary>
    private bool IsExecutedByNode => Bytes is not null && node.Id.Role != NodeRole.Slim && ledger?.ExecutesAfter(node.Id) == _executedAfter;

    /// <summary>Polls its status, or sends it if it is not under way.</summary>
    /// <param name="sendDescribed">Sends a transaction without bytes, for a submitter.</param>
    public void Advance(Action<SimulatedNode, ISubmitter> sendDescribed)
    {
        if (!node.IsUp)
            return;
        // A fault on the leader waits for an election, so it may still hit the node, which then forgets the transaction.
        if (node.Restarts != _restarts && !_isFinal)
            (_id, _isUnderWay, _restarts) = (null, false, node.Restarts);
        if (_id is not null && node.Door!.StatusOf(_id) is { } status)
            OnStatus(status);
        if (_isUnderWay)
            return;
        (_isUnderWay, _executedAfter) = (true, ledger?.ExecutesAfter(node.Id));
        if (Bytes is null)
            sendDescribed(node, this);
        else if (IsAlone ? (_id = node.Door!.SubmitOne(Bytes)) is null : node.Door!.SubmitBatch(Bytes, _ => this) == 0)
            _isUnderWay = false;
    }

    /// <inheritdoc/>
    public void OnFinal(int first, int count) => _isFinal = true;

    /// <inheritdoc/>
    public void OnRejected(int first, int count, RejectionReason reason) => _isUnderWay = false;

    /// <inheritdoc/>
    public void OnExecuted(int first, int count, ReadOnlySpan<TransferResult> results, LogIndex index) =>
        _outcome = results.IsEmpty ? TransferOutcome.Unknown : results[0].Outcome;

    private void OnStatus(TransactionStatus status) =>
        (_isUnderWay, _isFinal, _outcome) = (status.Status != "REJECTED", status.Status == "FINALIZED", status.Result.Outcome);
}
