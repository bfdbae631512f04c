namespace Aurigraph.Scenarios.Tests.Tables;

public class UnitSpellingTests
{
    [Theory]
    [InlineData("network.nic=940 Mbit/s", "did you mean `940Mbps`?")]
    [InlineData("network.nic=940 Mbits/sec", "did you mean `940Mbps`?")]
    [InlineData("network.nic=9.41Gbits/sec", "did you mean `9.41Gbps`?")]
    [InlineData("network.nic=10 Gb/s", "did you mean `10Gbps`?")]
    [InlineData("network.nic=112 MBytes/sec", "is `896Mbps`")]
    [InlineData("costs.diskBandwidth=480 MiB/sec", "did you mean `480MiB/s`?")]
    [InlineData("workload.stages[0].rate=5 kTPS", "did you mean `5K/s`?")]
    public void A_unit_as_another_program_prints_it_gets_its_spelling(string setting, string hint) =>
        Assert.Contains(hint, Assert.Single(ScenarioReader.Read("option-b", [setting]).Errors).Message);
}
