using Aurigraph.Scenarios;
using Aurigraph.Testbed.Processes;

namespace Aurigraph.Testbed.Tests.Processes;

public sealed class StartTimeoutTests
{
    [Fact]
    public void Nodes_get_time_to_write_the_records_that_their_ledger_starts_with()
    {
        static TimeSpan With(string records) =>
            RunProcesses.StartTimeoutOf(ScenarioReader.Read("ycsb-a", [$"workload.records.existing={records}"]).Experiment!);

        Assert.True(With("2M") - With("1K") > TimeSpan.FromMinutes(10));
    }
}
