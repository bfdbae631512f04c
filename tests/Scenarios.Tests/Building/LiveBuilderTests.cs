namespace Aurigraph.Scenarios.Tests.Building;

public sealed class LiveBuilderTests
{
    [Theory]
    [InlineData("live.slowdown=10", true)]
    [InlineData("live.emulateNetwork=true", true)]
    [InlineData("live.basePort=7600", false)]
    [InlineData("live.cluster=other", false)]
    public void OnlyKeysOfConnectionsKeepARunFromChoosingItsPorts(string change, bool expected)
    {
        ScenarioReading reading = ScenarioReader.Read("baseline", [change]);
        ScenarioReading resolved = ScenarioReader.ReadText(reading.ResolvedYaml, "resolved.yaml");

        Assert.Equal(expected, reading.LeavesPortsOpen);
        Assert.Equal(expected, resolved.LeavesPortsOpen);
    }
}
