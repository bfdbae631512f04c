using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>A design with room to spare recovers from the restart of a validator. AURIGRAPH_FIRST_CASE selects other designs.</summary>
[Trait("Category", "slow")]
public sealed class DrawnRestartTests
{
    private static readonly int First =
        int.TryParse(Environment.GetEnvironmentVariable("AURIGRAPH_FIRST_CASE"), out int first) ? first : 1;

    public static TheoryData<int> Numbers => [.. Enumerable.Range(First, 30)];

    [Theory]
    [MemberData(nameof(Numbers))]
    public void All_nodes_catch_up_within_30_seconds_while_the_load_goes_on(int number)
    {
        var design = DrawnRestart.Of(number);

        RunResult result = Given.Result(design.Scenario);

        Assert.InRange(design.Busiest.Utilisation, 0, DrawnRestart.BusyMax);
        RestartLagTests.AssertCaughtUp(result, design.RestartSecond + DrawnRestart.CatchUpSeconds);
    }
}
