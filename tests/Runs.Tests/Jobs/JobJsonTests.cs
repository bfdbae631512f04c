using System.Text.Json;
using Assets;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Reports.Summary;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Hosting;
using Bank;

namespace Aurigraph.Runs.Tests.Jobs;

public sealed class JobJsonTests
{
    public static TheoryData<string> Scenarios { get; } = [.. ((string[])["samples", "scenarios/catalog", "scenarios/validation"])
        .SelectMany(f => Directory.GetFiles(Path.Combine(RepositoryFolder.Root, f), "*.yaml", SearchOption.AllDirectories))
        .Where(f => File.ReadLines(f).Contains("schema: aurigraph.sim/1", StringComparer.Ordinal))
        .Select(f => Path.GetRelativePath(RepositoryFolder.Root, f))];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void An_experiment_reaches_a_worker_unchanged_as_JSON_and_as_a_resolved_scenario(string name) =>
        HostedApplication.Of(name.Contains("assets", StringComparison.Ordinal) ? new AssetRegistry() : new SmallBank()).During(() =>
        {
            ReachesAWorker(name);
            return true;
        });

    private static void ReachesAWorker(string name)
    {
        LoadedScenario scenario = RepositoryScenario.Load(name);
        string json = JobJson.Write(scenario.Experiment);
        ScenarioReading resolved = ScenarioReader.ReadText(scenario.Reading.ResolvedYaml, "resolved.yaml");

        Assert.Equal(json, JobJson.Write(JobJson.Read<ExperimentDefinition>(json)));
        Assert.Same(scenario.Experiment.Consensus.Protocol, Copy(scenario.Experiment).Consensus.Protocol);
        Assert.Empty(resolved.Errors);
        Assert.Equal(json, JobJson.Write(resolved.Experiment!));
    }

    [Fact]
    public void The_copy_of_a_job_gives_the_same_result()
    {
        var job = new SimulationJob(RepositoryScenario.Load("samples/leader-crash.yaml").Experiment);

        RunResult far = Copy(Copy(job).Run(CancellationToken.None)), near = job.Run(CancellationToken.None);

        Assert.Equal(SummaryDocument.Text(near), SummaryDocument.Text(far));
        Assert.Equal(near.Timeline, far.Timeline);
    }

    [Fact]
    public void A_text_cannot_name_a_foreign_type() =>
        Assert.Throws<JsonException>(() => JobJson.Read<Fault>("""{"$type":"System.Diagnostics.Process"}"""));

    private static T Copy<T>(T value)
        where T : class => JobJson.Read<T>(JobJson.Write(value));
}
