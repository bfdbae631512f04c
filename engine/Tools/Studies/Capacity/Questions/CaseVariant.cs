using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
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
    /// <summary>Whether it has the settings of the owners' documents.</summary>
    private bool IsAsDocumented { get; init; }

    /// <summary>The row of a question. The question applies last, so that the best settings cannot undo it.</summary>
    public static CaseVariant Of(string change, Question question, LoadedScenario scenario, LoadedScenario? tuned)
    {
        string ofBest = "";
        LoadedScenario? written = question.Of(scenario, out string ofWritten), best = tuned is null ? null : question.Of(tuned, out ofBest);
        return new CaseVariant(change, written, best, ofWritten.Length > 0 ? ofWritten : CaseStudy.AtBest(ofBest));
    }

    /// <summary>The rows that every study has, as far as they are valid for its scenario and the user has not asked for them.</summary>
    public static IEnumerable<CaseVariant> Usual(
        LoadedScenario scenario, LoadedScenario? tuned, BestSettings? best, IReadOnlyList<Question> asked) =>
        OtherChoices.Of(scenario).Concat(UsualQuestions(scenario.Experiment)).Where(usual => !asked.Contains(new Question(usual.Setting)))
            .Select(usual => Of(usual.Change, new Question(usual.Setting), scenario, tuned))
            .Where(variant => variant.Written is not null).Concat(OnOneServer(scenario, best)).Concat(AsDocumented(scenario));

    /// <summary>A row of this case, with the marks by which the first screen finds it.</summary>
    public StudyCase Marked(StudyCase row) => row with
    {
        AsDocumented = IsAsDocumented ? Written?.Experiment : null,
        Engine = Written?.Experiment.Storage.Engine,
    };

    private static IEnumerable<(string Change, string Setting)> UsualQuestions(ExperimentDefinition scenario)
    {
        yield return ("a contract of 20 us in each transaction", "contract=20us");
        yield return ("a contract of 20 us on 8 threads", "contract=20us,node.applyParallelism=8");
        yield return ("2 queries for each transaction", "queries=2");
        if (scenario.Workload.Protocol is ClientProtocol.Http or ClientProtocol.Grpc)
            yield return ("clients that send batches over gRPC", "clients=grpc-batch");
        if (scenario.Workload.Protocol != ClientProtocol.Http)
            yield return ("clients that use HTTP", "clients=http");
        if (scenario.Storage is { Engine: StateEngine.RocksDb, IsOnDisk: true })
            yield return ("LevelDB, which needs free memory for its reads", "storage.engine=leveldb");
        if (scenario.Costs.Name.StartsWith("skylake", StringComparison.Ordinal))
            yield return ("a faster processor (AMD EPYC)", "processor=epyc-milan");
        foreach (NamedDisk disk in NamedDisk.All)
            yield return (disk.Words, $"disk={disk.Name}");
    }

    /// <summary>The catalog has some of its scenarios a second time, with all containers on one host.</summary>
    private static IEnumerable<CaseVariant> OnOneServer(LoadedScenario scenario, BestSettings? best)
    {
        if (Sibling(scenario, "one-host") is not { Experiment.Deployment.Hosts: [Host host] } written)
            yield break;
        yield return new CaseVariant($"all containers on one server with {host.Cores} cores", written,
            best is null ? null : DesignFile.Changed(written, best.Changes), "");
    }

    /// <summary>The catalog also keeps the caches and buffers of the owners' documents, where a scenario has smaller ones.</summary>
    private static IEnumerable<CaseVariant> AsDocumented(LoadedScenario scenario) => Sibling(scenario, "as-written") is { } written
        ? [new CaseVariant("the caches and buffers of the owners’ documents", written, null, "") { IsAsDocumented = true }] : [];

    /// <summary>The scenario of the catalog whose name has a suffix more; null unless there is one with the same nodes.</summary>
    private static LoadedScenario? Sibling(LoadedScenario scenario, string suffix)
    {
        string name = $"{scenario.Experiment.Name}-{suffix}";
        if (!Catalog.BuiltIn.Scenarios().Any(known => known.Name == name))
            return null;
        ScenarioReading reading = ScenarioReader.ReadClosed(name, scenario.Overrides);
        return reading.Experiment is { } sibling && sibling.Deployment.AllNodes.SequenceEqual(scenario.Experiment.Deployment.AllNodes)
            ? new LoadedScenario(name, [], sibling, reading) : null;
    }
}
