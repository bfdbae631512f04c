using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>The overrides that change how many containers and nodes a scenario has. Containers are dealt to the entries of their role in
/// turn, so they stay spread over zones and hosts. Pure.</summary>
internal static class LayoutWords
{
    /// <summary>The key of the list of entries.</summary>
    public const string List = "deployment.containers";

    /// <summary>Each container of a scenario, with the index of its entry.</summary>
    public static IEnumerable<(int Entry, Container Container)> Containers(LoadedScenario scenario) =>
        scenario.Reading.ContainerGroups.SelectMany((count, entry) => Enumerable.Repeat(entry, count))
            .Zip(scenario.Experiment.Deployment.Containers);

    /// <summary>The keys of those entries whose containers meet a condition.</summary>
    public static IEnumerable<string> Entries(LoadedScenario scenario, Func<Container, bool> condition) =>
        Containers(scenario).Where(one => condition(one.Container)).Select(one => Invariant($"{List}[{one.Entry}]")).Distinct();

    /// <summary>Gives a role that has containers so many of them; at least 1.</summary>
    public static IEnumerable<string> Count(LoadedScenario scenario, NodeRole role, int count) =>
        Entries(scenario, container => container.Role == role).ToArray() is [var only] ? [Invariant($"{only}.count={count}")]
            : Replaced(scenario, role, Dealt(scenario, role, count).Select(entry => (entry, (string?)null)));

    /// <summary>Gives the validators so many nodes; at least 1. Containers that hold several nodes keep their number, as far as each gets
    /// one. If each holds a single node, there is a container for every node.</summary>
    public static IEnumerable<string> ValidatorNodes(LoadedScenario scenario, int nodes)
    {
        Container[] present = [.. scenario.Experiment.Deployment.Containers.Where(container => container.Role == NodeRole.Validator)];
        int count = present.All(container => container.Nodes.Count == 1) ? nodes : Math.Min(nodes, present.Length);
        return Replaced(scenario, NodeRole.Validator, Dealt(scenario, NodeRole.Validator, count)
            .Select((entry, place) => (entry, (string?)Invariant($"nodes={(nodes + count - 1 - place) / count}"))));
    }

    /// <summary>Writes the whole list anew. Equal containers share an entry.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="containers">For each container of the new list, the entry that it copies, and a setting in which it differs.</param>
    public static IEnumerable<string> Rewritten(LoadedScenario scenario, IEnumerable<(int Entry, string? Setting)> containers)
    {
        IReadOnlyList<string> stated = new StatedKeys(scenario.Reading.ResolvedYaml).Items(List);
        KeyValuePair<(int Entry, string? Setting), int>[] groups = [.. containers.CountBy(one => one).OrderBy(group => group.Key.Entry)];
        yield return $"{List}=[{string.Join(", ", groups.Select(group => stated[group.Key.Entry]))}]";
        foreach ((int index, ((int _, string? setting), int count)) in groups.Index())
        {
            yield return Invariant($"{List}[{index}].count={count}");
            if (setting is not null)
                yield return Invariant($"{List}[{index}].{setting}");
        }
    }

    private static IEnumerable<string> Replaced(LoadedScenario scenario, NodeRole role, IEnumerable<(int Entry, string? Setting)> ofRole) =>
        Rewritten(scenario, Containers(scenario).Where(one => one.Container.Role != role).Select(one => (one.Entry, (string?)null))
            .Concat(ofRole));

    /// <summary>The entry of each of so many containers: first one of every entry, then a second one, and so on.</summary>
    private static IEnumerable<int> Dealt(LoadedScenario scenario, NodeRole role, int count)
    {
        int[] turns =
        [
            .. from entry in Containers(scenario).Where(one => one.Container.Role == role).GroupBy(one => one.Entry)
               from round in Enumerable.Range(0, entry.Count())
               orderby round
               select entry.Key,
        ];
        return Enumerable.Range(0, count).Select(place => turns[place % turns.Length]);
    }
}
