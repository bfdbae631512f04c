using System.Globalization;
using Aurigraph.Conformance.Comparison;
using Aurigraph.Conformance.Transcripts;
using Aurigraph.Conformance.Vectors;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Interaction;

/// <summary>
/// Nodes and the messages between them. They take only the steps that the directives of a transcript request, like those in the interaction
/// tests of etcd raft. </summary>
/// <remarks>The other parts of this class hold the commands by topic: Nodes, Proposals, Work, Inspection.</remarks>
internal sealed partial class InteractionEnvironment
{
    private readonly SortedDictionary<NodeId, ScriptedNode> _nodes = [];
    private readonly List<Parcel> _network = [];
    private readonly OutputText _output = new();
    private int _unknownSince;

    /// <summary>Runs a directive. If its command takes no input, the input lines may be further commands.</summary>
    public Answer Answer(Directive directive)
    {
        if (_unknownSince > 0)
            return Comparison.Answer.Unsupported(
                Level.Pure,
                $"the state is unknown since line {_unknownSince.ToString(CultureInfo.InvariantCulture)}, which is not supported");
        Directive[] all = directive.Command == "propose-conf-change"
            ? [directive]
            : [directive, .. directive.Input.Select(line => TranscriptReader.ReadCommand(line, directive))];
        _output.Clear();
        Level level = Level.Pure;
        string? error = null;
        foreach (Directive one in all)
        {
            bool isQuiet = _output.IsQuiet || one.Values("log-level") is ["none"];
            level = isQuiet || LevelOf(one.Command) < level ? level : LevelOf(one.Command);
            try
            {
                if (Carry(one, ref error) is { } unknown)
                {
                    _unknownSince = directive.Line;
                    return Comparison.Answer.Unsupported(Level.Pure, unknown);
                }
            }
            catch (InvariantException broken)
            {
                _unknownSince = directive.Line;
                return new Answer(level, [broken.Message], IsError: true, IsBroken: true);
            }
        }

        if (error is not null)
            return Comparison.Answer.Error(Level.Pure, error);
        return new Answer(level, _output.Lines.Count == 0 ? ["ok"] : [.. _output.Lines]);
    }

    private static Level LevelOf(string command) => command switch
    {
        "raft-state" or "raft-log" or "raft-indices" or "members" or "reads" or "status" or "compact" => Level.State,
        "process-ready" or "process-append-thread" or "process-apply-thread" or "stabilize" or "deliver-msgs" or "send-snapshot" =>
            Level.Messages,
        _ => Level.Pure,
    };

    /// <summary>Runs a single command. Returns null, also if it failed in a way that a transcript may expect, or what is not supported.
    /// Arguments without a value are nodes. The text of a proposal may look like an argument.</summary>
    private string? Carry(Directive directive, ref string? error)
    {
        if (ArgumentsOf(directive.Command) is not { } known)
            return $"the command `{directive.Command}` is not supported";
        bool isText = directive.Command == "propose";
        Argument? stranger = directive.Arguments.FirstOrDefault(
            a => a.Values.Count > 0 && !isText && !known.Contains(a.Key, StringComparer.Ordinal));
        if (stranger is not null)
            return $"`{directive.Command}` does not support the argument `{stranger.Key}`";
        switch (directive.Command)
        {
            case "propose":
                error ??= Propose(directive);
                break;
            case "propose-conf-change":
                error ??= ProposeChange(directive);
                break;
            case "read":
                error ??= Node(directive, 0).Read(directive.Bare(1, "a node and a name for the read"));
                break;
            default:
                Carry(directive);
                break;
        }

        return null;
    }

    private static string[]? ArgumentsOf(string command) => command switch
    {
        "add-nodes" => NodeArguments,
        "propose-conf-change" => ["v1", "transition"],
        "deliver-msgs" => ["drop", "type", "count"],
        "stabilize" => ["log-level"],
        "set-randomized-election-timeout" => ["timeout"],
        "transfer-leadership" => ["from", "to"],
        "log-level" or "campaign" or "propose" or "process-ready" or "process-append-thread" or "process-apply-thread"
            or "tick" or "tick-heartbeat" or "tick-election" or "forget-leader" or "report-unreachable" or "send-snapshot" or "compact"
            or "raft-state" or "raft-log" or "status"
            or "_breakpoint" or "restart" or "read" or "reads" or "raft-indices" or "members" => [],
        _ => null,
    };

    private void Carry(Directive directive)
    {
        switch (directive.Command)
        {
            case "_breakpoint":
                // A place for a debugger to stop.
                break;
            case "log-level":
                SetLogLevel(directive, directive.Bare(0, "a level, for example none or debug"));
                break;
            case "add-nodes":
                AddNodes(directive);
                break;
            case "campaign":
                Node(directive, 0).Campaign();
                break;
            case "restart":
                Restart(Node(directive, 0));
                break;
            case "forget-leader":
                Node(directive, 0).Do(core => core.ForgetLeader());
                break;
            case "report-unreachable":
                NodeId unreachable = Node(directive, 1).Id;
                Node(directive, 0).Do(core => core.ReportUnreachable(unreachable));
                break;
            case "transfer-leadership":
                TransferLeadership(directive);
                break;
            case "compact":
                Node(directive, 0).Compact(new LogIndex(directive.BareNumber(1, "a node and an index")));
                _output.Write(Node(directive, 0).LogText);
                break;
            case "tick":
                Node(directive, 0).Ticks(TicksOf(directive, directive.BareNumber(1, "a node and a number of ticks")));
                break;
            case "tick-heartbeat":
                Node(directive, 0).TickHeartbeat();
                break;
            case "tick-election":
                Node(directive, 0).TickElection();
                break;
            case "set-randomized-election-timeout":
                Node(directive, 0).SetElectionTimeout(
                    TicksOf(directive, directive.Number("timeout") ?? throw directive.Wrong("`timeout=TICKS` was expected")));
                break;
            default:
                if (!Work(directive))
                    Inspect(directive);
                break;
        }
    }

    private void SetLogLevel(Directive directive, string level)
    {
        if (level is not ("debug" or "info" or "warn" or "error" or "fatal" or "none"))
            throw directive.Wrong($"a log level is debug, info, warn, error, fatal or none; found `{level}`");
        _output.IsQuiet = level == "none";
    }

    private ScriptedNode Node(Directive directive, int position) => Node(directive, directive.BareNumber(position, "the number of a node"));

    private ScriptedNode Node(Directive directive, long number) =>
        _nodes.TryGetValue(NodeNumber.Read(directive, number), out ScriptedNode? node)
        ? node
        : throw directive.Wrong($"there is no node {number}; `add-nodes` has added {_nodes.Count}");

    private IReadOnlyList<ScriptedNode> NodesOrAll(Directive directive) =>
        directive.BareNumbers is { Count: > 0 } numbers ? [.. numbers.Select(number => Node(directive, number))] : [.. _nodes.Values];
}
