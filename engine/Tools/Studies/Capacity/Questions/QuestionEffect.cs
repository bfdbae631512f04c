using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Differences;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>What a question has done to a scenario. It compares the two scenarios, so it also finds what a word implies. Pure.</summary>
/// <param name="before">The scenario.</param>
/// <param name="after">The same with the changes.</param>
internal sealed class QuestionEffect(LoadedScenario before, LoadedScenario after)
{
    /// <summary>Longer values are whole lists or groups, which the file of the row shows better.</summary>
    private const int ValueLengthMax = 40;

    /// <summary>Every row leaves these out.</summary>
    private static readonly string[] Dropped = ["faults", "live.addresses"];

    /// <summary>Each change as a phrase, such as "the regions from 1 to 3"; empty if the scenario already was as asked.</summary>
    public IReadOnlyList<string> Changes() =>
    [
        .. Totals(before).Zip(Totals(after)).Where(pair => pair.First != pair.Second)
            .Select(pair => $"{pair.First.What} from {pair.First.Total} to {pair.Second.Total}"),
        .. ScenarioDifference.SettingsBetween(before.Reading, after.Reading).Where(change => !Dropped.Contains(change.Keys[0]))
            .Select(change => Math.Max(change.From.Length, change.To.Length) > ValueLengthMax ? $"`{change.Keys[0]}`"
                : $"`{change.Keys[0]}` from {change.From} to {change.To}"),
    ];

    /// <summary>The warnings that only the changed scenario has, as sentences.</summary>
    public IReadOnlyList<string> Warnings()
    {
        // A word sets every key that could apply, so some of them may have no effect.
        HashSet<string> known = [ScenarioWarning.NoEffect, .. before.Reading.Warnings.Select(warning => warning.Code)];
        List<string> added = [.. after.Reading.Warnings.Where(warning => known.Add(warning.Code)).Select(warning => warning.Text)];
        added.AddRange(IgnoredSettings.OfSimulation(after.Experiment).Except(IgnoredSettings.OfSimulation(before.Experiment))
            .Select(warning => warning.Text));
        (int was, int left) = (LossesOf(before), LossesOf(after));
        if (left < was)
            added.Add($"The ledger then tolerates the loss of {Counted.Of(left, "validator")} instead of {was}.");
        if (RegionsOf(after) > 1 && WeakRegionOf(after) is { } weak && (RegionsOf(before) == 1 || WeakRegionOf(before) is null))
            added.Add($"The loss of one region can stop commits, because {weak}.");
        if (after.Experiment.LooksUpState() && Most(after, c => c.Memory) > Most(before, c => c.Memory)
            && Most(after, c => c.StateCache) <= Most(before, c => c.StateCache))
        {
            added.Add("The caches keep their size, so they do not use the new memory. To enlarge them, add storage.cache to the question.");
        }
        return added;
    }

    private static int LossesOf(LoadedScenario scenario) => Tolerance.OfQuorum(scenario.Experiment, LossUnit.Node);

    private static int RegionsOf(LoadedScenario scenario) => scenario.Experiment.Deployment.Containers.DistinctBy(c => c.Region).Count();

    private static string? WeakRegionOf(LoadedScenario scenario) => Tolerance.SinglePoint(scenario.Experiment, LossUnit.Region);

    private static ByteCount Most(LoadedScenario scenario, Func<Container, ByteCount> size) =>
        scenario.Experiment.Deployment.Containers.Max(size);

    private static IEnumerable<(string What, string Total)> Totals(LoadedScenario scenario)
    {
        Deployment deployment = scenario.Experiment.Deployment;
        (NodeRole Role, string What)[] roles =
            [(NodeRole.Validator, "the validators"), (NodeRole.Business, "the business nodes"), (NodeRole.Slim, "the slim nodes")];
        foreach ((NodeRole role, string what) in roles)
        {
            int containers = deployment.Containers.Count(container => container.Role == role);
            yield return (what, $"{Counted.Of(deployment.Nodes(role).Count(), "node")} in {Counted.Of(containers, "container")}");
        }
        yield return ("the total cores", NumberFormat.Number(deployment.CoresOf(deployment.Containers)));
        yield return ("the regions", NumberFormat.Count(RegionsOf(scenario)));
        yield return ("the new records per transaction", NumberFormat.Number(RecordLoad.CreatedBy(scenario.Experiment)));
    }
}
