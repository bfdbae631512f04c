using Aurigraph.Conformance.Transcripts;
using Aurigraph.Conformance.Vectors;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Interaction;

/// <content>Commands that let nodes process output, messages and requests.</content>
internal sealed partial class InteractionEnvironment
{
    /// <summary>Limit for <c>stabilize</c>, in case nodes never stop sending messages.</summary>
    private const int MaxRounds = 10_000;

    private bool Work(Directive directive)
    {
        switch (directive.Command)
        {
            case "process-ready":
                EachNamed(directive, "handling Ready", node => node.ProcessReady(_output, _network));
                return true;
            case "process-append-thread":
                EachNamed(directive, "processing append thread", node => node.ProcessAppendThread(_output, _network));
                return true;
            case "process-apply-thread":
                EachNamed(directive, "processing apply thread", node => node.ProcessApplyThread(_output, _network));
                return true;
            case "deliver-msgs":
                DeliverMessages(directive);
                return true;
            case "stabilize":
                Stabilize(directive);
                return true;
            case "send-snapshot":
                SendSnapshot(directive);
                return true;
            default:
                return false;
        }
    }

    private void EachNamed(Directive directive, string what, Action<ScriptedNode> action)
    {
        IReadOnlyList<ScriptedNode> nodes = NodesOrAll(directive);
        foreach (ScriptedNode node in nodes)
        {
            if (nodes.Count > 1)
                _output.WriteBelow($"> {node.Number} {what}", () => action(node));
            else
                action(node);
        }
    }

    private void DeliverMessages(Directive directive)
    {
        string? kind = directive.Value("type");
        int count = Positive(directive, "count", int.MaxValue);
        int handled = 0;
        foreach (Argument argument in directive.Arguments)
        {
            if (argument.Values.Count == 0)
                handled += Deliver(Node(directive, directive.NumberOf(argument.Key)), kind, count);
            else if (argument.Key == "drop")
                handled += argument.Values.Sum(number => Drop(NodeNumber.Read(directive, directive.NumberOf(number)), kind, count));
        }

        if (handled == 0)
            _output.Write("no messages");
    }

    private int Deliver(ScriptedNode node, string? kind = null, int count = int.MaxValue)
    {
        Parcel[] parcels = TakeFromNetwork(p => p.To == node.Id && (kind is null || p.Kind == kind), count);
        foreach (Parcel parcel in parcels)
        {
            _output.Write(parcel.Text);
            Hand(node, parcel);
        }

        return parcels.Length;
    }

    private int Drop(NodeId to, string? kind, int count)
    {
        Parcel[] parcels = TakeFromNetwork(p => p.To == to && p.CanBeDropped && (kind is null || p.Kind == kind), count);
        foreach (Parcel parcel in parcels)
            _output.Write([$"dropped: {parcel.Text[0]}", .. parcel.Text.Skip(1)]);
        return parcels.Length;
    }

    /// <summary>Takes the oldest matching parcels. Equal ones are removed one at a time: a repeated message stays under way.</summary>
    private Parcel[] TakeFromNetwork(Func<Parcel, bool> matches, int count)
    {
        Parcel[] parcels = [.. _network.Where(matches).Take(count)];
        foreach (Parcel parcel in parcels)
            _network.Remove(parcel);
        return parcels;
    }

    private static void Hand(ScriptedNode node, Parcel parcel)
    {
        switch (parcel)
        {
            case PeerParcel peer:
                node.Receive(peer.Message);
                break;
            case ProposalParcel proposal:
                // The node that forwarded the proposal does not learn that it was dropped here.
                Offer(node, proposal.Payload);
                break;
            case PersistedParcel persisted:
                node.Persisted(persisted.Work);
                break;
            case AppliedParcel applied:
                node.Applied(applied.Work);
                break;
            default:
                throw new InvariantException($"{parcel} cannot be handed to a node.");
        }
    }

    /// <summary>Repeats until nothing is left to do, each in the order of node numbers: output, messages, append threads, apply
    /// threads.</summary>
    private void Stabilize(Directive directive)
    {
        IReadOnlyList<ScriptedNode> nodes = NodesOrAll(directive);
        bool wasQuiet = _output.IsQuiet;
        if (directive.Value("log-level") is { } level)
            SetLogLevel(directive, level);
        int rounds = 0;
        while (StabilizeOnce(nodes))
        {
            if (++rounds > MaxRounds)
                throw new InvariantException($"Nodes were not stable after {MaxRounds} rounds.");
        }

        _output.IsQuiet = wasQuiet;
    }

    private bool StabilizeOnce(IReadOnlyList<ScriptedNode> nodes)
    {
        bool isDone = true;
        foreach (ScriptedNode? node in nodes.Where(n => n.HasReady))
        {
            isDone = false;
            _output.WriteBelow($"> {node.Number} handling Ready", () => node.ProcessReady(_output, _network));
        }

        foreach (ScriptedNode? node in nodes.Where(n => _network.Exists(p => p.To == n.Id)))
        {
            isDone = false;
            _output.WriteBelow($"> {node.Number} receiving messages", () => Deliver(node));
        }

        foreach (ScriptedNode? node in nodes.Where(n => n.HasAppendWork))
        {
            isDone = false;
            _output.WriteBelow(
                $"> {node.Number} processing append thread",
                () => All(() => node.HasAppendWork, () => node.ProcessAppendThread(_output, _network)));
        }

        foreach (ScriptedNode? node in nodes.Where(n => n.HasApplyWork))
        {
            isDone = false;
            _output.WriteBelow(
                $"> {node.Number} processing apply thread",
                () => All(() => node.HasApplyWork, () => node.ProcessApplyThread(_output, _network)));
        }

        return !isDone;
    }

    private static void All(Func<bool> isLeft, Action work)
    {
        while (isLeft())
            work();
    }

    /// <summary>Sends a snapshot of a node's state machine, without the leader's core taking part.</summary>
    private void SendSnapshot(Directive directive)
    {
        ScriptedNode from = Node(directive, 0);
        ScriptedNode to = Node(directive, 1);
        if (from.AppliedMark is not { } mark)
            throw directive.Wrong($"node {from.Number} has no state to send");
        var parcel = new PeerParcel(new SnapshotRequest(from.Id, to.Id, from.Core.Term, mark));
        _output.Write(parcel.Text);
        _network.Add(parcel);
    }
}
