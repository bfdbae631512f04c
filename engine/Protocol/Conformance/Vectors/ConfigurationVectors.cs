using Aurigraph.Conformance.Comparison;
using Aurigraph.Conformance.Transcripts;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Raft.Replication;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Vectors;

/// <summary>Runs the commands <c>simple</c>, <c>enter-joint</c> and <c>leave-joint</c>. Each changes the previous configuration, starting
/// with an empty one. The log grows by one entry per command, so a member's next index shows when it was added.</summary>
/// <param name="countsFromZero">Whether the members that the first command adds have the next index 0 instead of 1.</param>
internal sealed class ConfigurationVectors(bool countsFromZero)
{
    private readonly HashSet<NodeId> _firstMembers = [];
    private readonly ProgressTracker _progress = new(
        NodeId.None, MemberConfiguration.Empty, maxInflightAppends: 10, maxInflightBytes: long.MaxValue);
    private MemberConfiguration _configuration = MemberConfiguration.Empty;
    private LogIndex _last;

    /// <summary>Runs one command.</summary>
    public Answer Answer(Directive directive)
    {
        if (QuorumVectors.UnknownArgument(directive, directive.Command == "enter-joint" ? ["autoleave"] : []) is { } unknown)
            return unknown;
        IReadOnlyList<MemberChange> steps = ChangeNotation.Read(directive);
        ChangeResult result = directive.Command switch
        {
            "simple" => ConfigurationChanger.Simple(_configuration, steps),
            "enter-joint" => ConfigurationChanger.EnterJoint(_configuration, steps, directive.Switch("autoleave")),
            _ => ConfigurationChanger.LeaveJoint(_configuration),
        };
        LogIndex last = _last;
        _last = _last.Next;
        if (!result.IsPossible)
            return Comparison.Answer.Error(Level.Pure, ChangeErrorText.Of(result.Error));
        _configuration = result.Configuration;
        _progress.Reconfigure(_configuration, last);
        FollowerProgress[] members = [.. _progress.Followers.ToArray().Select(follower => follower.View)];
        if (last == LogIndex.Zero)
            _firstMembers.UnionWith(members.Select(m => m.Node));
        else
            _firstMembers.IntersectWith(members.Select(m => m.Node));
        return new Answer(Level.Pure, [ConfigurationText.Of(_configuration), .. members.Select(Numbered).Select(ProgressText.Of)]);
    }

    private FollowerProgress Numbered(FollowerProgress member) =>
        countsFromZero && _firstMembers.Contains(member.Node) ? member with { Next = LogIndex.Zero } : member;
}
