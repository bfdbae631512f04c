using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Capacity;

/// <summary>Calculates what a scenario would sustain if its user chose otherwise.</summary>
internal static class CaseStudy
{

    /// <summary>The cases that give valid scenarios; empty if the scenario sustains no load with any settings.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="found">Its capacity.</param>
    public static IReadOnlyList<StudyCase> Of(LoadedScenario scenario, ScenarioCapacity found)
    {
        if (found is { Knee: null, Tuned: null })
            return [];
        IEnumerable<(string Change, LoadedScenario? Scenario)> variants = OtherChoices.Of(scenario)
            .Select(choice => (choice.Change, DesignFile.Changed(scenario, [choice.Setting])))
            .Concat(WithOtherWork(scenario)).Concat(OnOneServer(scenario));
        return
        [
            .. from variant in variants
               where variant.Scenario is not null
               select new StudyCase(variant.Change, AsWritten(found, variant.Scenario!), AtBest(found.Tuned, variant.Scenario!)),
        ];
    }

    private static double? AsWritten(ScenarioCapacity found, LoadedScenario variant) =>
        found.Knee is { } knee ? VariantLoad.Calculated(found.Experiment, knee.Mid, variant.Experiment) : null;

    private static double? AtBest(BestSettings? best, LoadedScenario variant) =>
        best is not null && DesignFile.Changed(variant, best.Changes) is { } tuned
            ? VariantLoad.Calculated(best.Experiment, best.SustainedTps, tuned.Experiment) : null;

    private static IEnumerable<(string, LoadedScenario?)> WithOtherWork(LoadedScenario scenario)
    {
        const string Contract = "workload.mix=[{name: contract, share: 100%, cpu: 20us}]";
        if (scenario.Experiment.Workload.Mix is null)
        {
            yield return ("a contract of 20 us in each transaction", DesignFile.Changed(scenario, [Contract]));
            yield return ("that contract on 8 threads", DesignFile.Changed(scenario, [Contract, "node.applyParallelism=8"]));
        }
        yield return ("2 queries for each transaction", DesignFile.Changed(scenario, ["workload.queries.perTransaction=2"]));
    }

    /// <summary>The catalog has some of its scenarios a second time, with all containers on one host.</summary>
    private static IEnumerable<(string, LoadedScenario?)> OnOneServer(LoadedScenario scenario)
    {
        string name = $"{scenario.Experiment.Name}-one-host";
        if (!Catalog.BuiltIn.Scenarios().Any(known => known.Name == name))
            yield break;
        ScenarioReading reading = ScenarioReader.ReadClosed(name, scenario.Overrides);
        if (reading.Experiment is { Deployment.Hosts: [Host host] } shared
            && shared.Deployment.AllNodes.SequenceEqual(scenario.Experiment.Deployment.AllNodes))
            yield return ($"all containers on one server with {host.Cores} cores", new LoadedScenario(name, [], shared, reading));
    }
}
