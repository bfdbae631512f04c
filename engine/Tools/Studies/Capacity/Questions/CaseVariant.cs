using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>The scenarios of one row in the table of cases.</summary>
/// <param name="Change">What differs, in words.</param>
/// <param name="Written">The scenario with that change; null if it is not valid.</param>
/// <param name="Best">The same with the best settings; null if it is not valid, or if there are none.</param>
/// <param name="Problem">Why the first, or else the second, is not valid; otherwise empty.</param>
internal sealed record CaseVariant(string Change, LoadedScenario? Written, LoadedScenario? Best, string Problem)
{
    /// <summary>The row of a question. The question applies last, so that the best settings cannot undo it.</summary>
    public static CaseVariant Of(string change, Question question, LoadedScenario scenario, LoadedScenario? tuned)
    {
        string ofBest = "";
        LoadedScenario? written = question.Of(scenario, out string ofWritten), best = tuned is null ? null : question.Of(tuned, out ofBest);
        return new CaseVariant(change, written, best, ofWritten.Length > 0 ? ofWritten : ofBest);
    }

    /// <summary>The rows that every study has, as far as they are valid for its scenario and the user has not asked for them.</summary>
    public static IEnumerable<CaseVariant> Usual(
        LoadedScenario scenario, LoadedScenario? tuned, BestSettings? best, IReadOnlyList<Question> asked) =>
        OtherChoices.Of(scenario).Concat(UsualQuestions(scenario.Experiment)).Where(usual => !asked.Contains(new Question(usual.Setting)))
            .Select(usual => Of(usual.Change, new Question(usual.Setting), scenario, tuned))
            .Where(variant => variant.Written is not null).Concat(OnOneServer(scenario, best));

    private static IEnumerable<(string Change, string Setting)> UsualQuestions(ExperimentDefinition scenario)
    {
        yield return ("a contract of 20 us in each transaction", "contract=20us");
        yield return ("that contract on 8 threads", "contract=20us,node.applyParallelism=8");
        yield return ("2 queries for each transaction", "queries=2");
        if (scenario.Workload.Protocol != ClientProtocol.Http)
            yield return ("clients that use HTTP", "clients=http");
        if (scenario.Storage is { Engine: StateEngine.RocksDb, IsOnDisk: true })
            yield return ("LevelDB, which reads through free memory", "storage.engine=leveldb");
        yield return ("cloud volumes", "disk=cloud-volume");
        yield return ("SATA SSDs", "disk=sata-ssd");
        yield return ("NVMe disks", "disk=nvme");
    }

    /// <summary>The catalog has some of its scenarios a second time, with all containers on one host.</summary>
    private static IEnumerable<CaseVariant> OnOneServer(LoadedScenario scenario, BestSettings? best)
    {
        string name = $"{scenario.Experiment.Name}-one-host";
        if (!Catalog.BuiltIn.Scenarios().Any(known => known.Name == name))
            yield break;
        ScenarioReading reading = ScenarioReader.ReadClosed(name, scenario.Overrides);
        if (reading.Experiment is not { Deployment.Hosts: [Host host] } shared
            || !shared.Deployment.AllNodes.SequenceEqual(scenario.Experiment.Deployment.AllNodes))
            yield break;
        var written = new LoadedScenario(name, [], shared, reading);
        yield return new CaseVariant($"all containers on one server with {host.Cores} cores", written,
            best is null ? null : DesignFile.Changed(written, best.Changes), "");
    }
}
