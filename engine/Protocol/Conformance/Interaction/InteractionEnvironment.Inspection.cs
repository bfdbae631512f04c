using Aurigraph.Conformance.Transcripts;
using Aurigraph.Conformance.Vectors;
using Aurigraph.Consensus.Raft;
using Aurigraph.Consensus.Raft.Replication;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Interaction;

/// <content>Commands that show the state of nodes.</content>
internal sealed partial class InteractionEnvironment
{
    private void Inspect(Directive directive)
    {
        switch (directive.Command)
        {
            case "raft-state":
                _output.Write(_nodes.Values.Select(StateText));
                break;
            case "raft-indices":
                _output.Write(_nodes.Values.Select(IndicesText));
                break;
            case "members":
                _output.Write(NodesOrAll(directive).Select(node => $"{node.Number}: {ConfigurationText.Of(node.Core.Configuration)}"));
                break;
            case "reads":
                _output.Write(Node(directive, 0).AnsweredReads);
                break;
            case "raft-log":
                _output.Write(Node(directive, 0).LogText);
                break;
            case "status":
                _output.Write(ProgressLines(Node(directive, 0).Core));
                break;
            default:
                throw new InvariantException($"`{directive.Command}` is not implemented.");
        }
    }

    private static string IndicesText(ScriptedNode node)
    {
        HyperRaft core = node.Core;
        return $"{node.Number}: First:{core.FirstIndex} Last:{core.LastIndex} Durable:{core.DurableIndex} "
            + $"Commit:{core.CommitIndex} Applied:{core.AppliedIndex}";
    }

    private static string StateText(ScriptedNode node)
    {
        HyperRaft core = node.Core;
        string kind = core.Configuration.IsVoter(node.Id) ? "(Voter)" : "(Non-Voter)";
        return $"{node.Number}: State{core.Role} {kind} Term:{core.Term} Lead:{NodeNumber.Of(core.Leader)}";
    }

    /// <summary>Returns the progress of the members as the leader tracks it. Its own progress is what its disk holds.</summary>
    private static IEnumerable<string> ProgressLines(HyperRaft core)
    {
        if (core.Role != RaftRole.Leader)
            return [];
        var lines = core.Followers.ToDictionary(f => f.Node);
        if (core.Configuration.Contains(core.Leader))
        {
            lines.Add(core.Leader, new FollowerProgress(
                core.Leader, core.Configuration.IsLearner(core.Leader), ProgressState.Replicate, core.DurableIndex, core.DurableIndex.Next,
                0, 0, false, false, true, LogIndex.Zero));
        }

        return lines.Values.OrderBy(f => f.Node).Select(ProgressText.Of);
    }
}
