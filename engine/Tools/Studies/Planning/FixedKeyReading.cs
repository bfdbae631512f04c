using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Capacity.Planning;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>Checks the keys that a plan must not change. Pure.</summary>
public static partial class FixedKeyReading
{
    /// <summary>One message with a remedy for each key that the scenario cannot have.</summary>
    /// <param name="keys">Keys from the command line.</param>
    /// <param name="scenario">The scenario.</param>
    public static IEnumerable<string> Errors(IEnumerable<string> keys, LoadedScenario scenario) =>
        from key in keys
        let cause = Cause(key, scenario)
        where cause is not null
        select $"--fix {key}: {cause}";

    /// <summary>Whether scenarios have a key, whatever the indexes of its items are.</summary>
    internal static bool IsKey(string key)
    {
        string general = PlanRules.WithoutIndexes(key);
        return ScenarioKeyTable.Paths.Contains(general.EndsWith("[]", StringComparison.Ordinal) ? general[..^2] : general);
    }

    /// <summary>The key that was probably meant by an unknown one; null if none is similar.</summary>
    internal static string? KeyMeant(string key)
    {
        string general = PlanRules.WithoutIndexes(key);
        string? meant = ScenarioKeyTable.Paths.FirstOrDefault(p => p.Replace("[]", "", StringComparison.Ordinal) == general)
            ?? NearestName.Of(general, ScenarioKeyTable.Paths)
            ?? ScenarioKeyTable.Paths.Where(p => p.EndsWith($".{general}", StringComparison.Ordinal)).MinBy(p => p.Length);
        return meant?.Replace("[]", "[*]", StringComparison.Ordinal);
    }

    private static string? Cause(string key, LoadedScenario scenario)
    {
        if (key.Split('=') is [var name, _, ..])
            return $"a key without a value was expected; write --set {key} --fix {name}";
        if (!IsKey(key))
        {
            return "scenarios have no such key; "
                + (KeyMeant(key) is { } meant ? $"did you mean `{meant}`?" : "docs/reference/scenario-keys.md lists them");
        }
        if (Item().Match(key) is not { Success: true } item)
            return null;
        int count = item.Groups["list"].Value == "hosts"
            ? scenario.Experiment.Deployment.Hosts.Count : scenario.Reading.ContainerGroups.Count;
        return int.TryParse(item.Groups["index"].Value, CultureInfo.InvariantCulture, out int index) && index < count ? null
            : $"the list has {Counted.Of(count, "item")}, counted from 0; write `[*]` for all of them";
    }

    [GeneratedRegex(@"^deployment\.(?<list>hosts|containers)\[(?<index>\d+)\]", RegexOptions.NonBacktracking)]
    private static partial Regex Item();
}
