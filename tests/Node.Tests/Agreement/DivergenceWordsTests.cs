using Aurigraph.Node.Agreement;
using Aurigraph.Units;

namespace Aurigraph.Node.Tests.Agreement;

public sealed class DivergenceWordsTests
{
    [Fact]
    public void The_runtimes_are_named_as_a_cause_only_if_they_differ()
    {
        var words = new DivergenceWords(application: null);
        (NodeId other, NodeId same, NodeId silent) = (NodeId.Validator(1), NodeId.Validator(2), NodeId.Validator(3));
        words.RunsOn(other, ".NET 10.0.0");
        words.RunsOn(same, ProgramRelease.Runtime);
        words.RunsOn(silent, "");

        Assert.EndsWith($"{ProgramRelease.Runtime} here, .NET 10.0.0 on validator-1", words.CauseWith(other), StringComparison.Ordinal);
        Assert.All([same, silent], peer => Assert.DoesNotContain(".NET", words.CauseWith(peer), StringComparison.Ordinal));
    }
}
