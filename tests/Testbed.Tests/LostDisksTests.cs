using System.Reflection;
using Aurigraph.Checkers;
using Aurigraph.Live.Load;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Audits;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Processes;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Tests;

/// <summary>Three voters on a host each. Every driver was told that five transactions are final, and each log entry holds five.</summary>
public sealed class LostDisksTests
{
    private const int Lost = -1;

    [Theory]
    [InlineData(3, 2, Lost, 0, 0)] // The most recent log has all, although no journal shows its commits.
    [InlineData(2, 2, Lost, 5, 0)] // One disk is no quorum, so it cannot be the only one with an acknowledged entry.
    [InlineData(2, Lost, Lost, 0, 5)]
    [InlineData(Lost, Lost, Lost, 0, 15)]
    public async Task What_the_other_disks_lack_is_lost_unless_the_lost_ones_are_a_quorum(
        int first, int second, int third, long lost, long unverified)
    {
        var recorder = new Recorder(new ReplayClock(), new RunWindow(VirtualTime.Zero, new VirtualTime(1)),
            VotingConfiguration.Of(3, QuorumRule.Majority), new SafetySettings(true, true), Duration.FromMilliseconds(50));
        var hosts = new ProcessGroup<IRunHost>([Disk.Of(1, first), Disk.Of(2, second), Disk.Of(3, third)]);

        AuditFindings findings =
            await new LogAudit(ScenarioReader.Read("quickstart").Experiment!, hosts, recorder, new HashSet<NodeId>()).RunAsync([]);

        Assert.Equal((lost, unverified, lost > 0), (findings.Lost, findings.Unverified, findings.AllViolations().Any()));
        Assert.Equal("live.audit-incomplete", Assert.Single(findings.Warnings()).Code);
    }

    /// <summary>A host that can only be audited.</summary>
    public class Disk : DispatchProxy
    {
        private readonly Acknowledgements _acknowledged = new();
        private NodeId _node;
        private int _entries;

        internal static IRunHost Of(int number, int entries)
        {
            IRunHost host = Create<IRunHost, Disk>();
            var disk = (Disk)host;
            (disk._node, disk._entries) = (NodeId.Validator(number), entries);
            disk._acknowledged.Add((ulong)number * 100, 5);
            return host;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => targetMethod!.Name switch
        {
            "get_Nodes" => new[] { _node },
            "get_Acknowledged" => _acknowledged,
            nameof(IRunHost.SurveyAsync) => Task.FromResult<IReadOnlyList<DiskSurvey>?>(
                _entries == Lost ? null : [new DiskSurvey(_node, LogIndex.Zero, new LogIndex(_entries), new Term(1), null)]),
            nameof(IRunHost.CountAsync) =>
                Task.FromResult<LogCount?>(new LogCount([], 15 - (5 * Math.Min(_entries, ((LogIndex)args![1]!).Value)), 0)),
            _ => throw new NotSupportedException(targetMethod.Name),
        };
    }
}
