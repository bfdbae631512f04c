using Aurigraph.Applications;
using Aurigraph.Applications.Records;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>The built-in application really removes the records that a mix deletes.</summary>
public sealed class DeletingMixTests
{
    private const int Calls = 500;

    [Theory]
    [InlineData("creates: 1, deletes: 1", 1_000, 1_000)]
    [InlineData("creates: 3, deletes: 2", 1_000, 1_000 + Calls)]
    [InlineData("creates: 1, deletes: 2", 1_000, 1_000 - Calls)]
    [InlineData("deletes: 1", 1_000, 1_000 - Calls)]
    [InlineData("creates: 1, deletes: 1", 0, 1)]
    public void The_ledger_changes_by_what_the_calls_create_and_delete(string use, int existing, int expected)
    {
        ExperimentDefinition experiment = ScenarioReader.Read("quickstart",
            [$"workload.mix=[{{name: a, share: 100%, records: {{{use}, size: 20B}}}}]", $"workload.records.existing={existing}"])
            .Experiment!;
        (SampleLedger ledger, AccountValues values) = (new(), new());
        new Genesis(experiment.Application!, experiment.Workload.Accounts.Count, existing).WriteTo(ledger);
        MixSource load = MixSource.Of(experiment, new SeededGenerator(1))!;

        int records = existing;
        for (int signer = 0; signer < Calls; signer++)
        {
            load.Draw(signer);
            var call = new CopiedCall(load.Drawn);
            records -= ledger.RecordsOf(call).Count(value => value is not null);
            Assert.True(ledger.Run(experiment.Application!, call, values));
            records += ledger.RecordsOf(call).Count(value => value is not null);
        }

        Assert.Equal(expected, records);
    }
}
