using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios;

/// <summary>Converts a scenario that an earlier release has stored, for example in a result, before it is read.</summary>
internal static class StoredScenario
{
    /// <summary>Returns the tree with today's names of keys, and warns of each former name.</summary>
    public static SourceNode Converted(SourceNode root, ReadContext context) => root is MappingNode sections
        ? sections with { Entries = [.. sections.Entries.Select(section => Converted(section, context))] }
        : root;

    private static MappingEntry Converted(MappingEntry section, ReadContext context) =>
        section.Key.Text == ScenarioKeys.Consensus.Name && section.Value is MappingNode keys
            ? section with { Value = keys with { Entries = [.. keys.Entries.Select(key => Renamed(key, context))] } }
            : section;

    private static MappingEntry Renamed(MappingEntry entry, ReadContext context)
    {
        string name = entry.Key.Text switch
        {
            "diskPatience" => "diskStallTimeout",
            "keptEntries" => "retainedEntries",
            var same => same,
        };
        context.Warnings.When(name != entry.Key.Text, "scenario.renamed-key", $"`consensus.{entry.Key.Text}` is now called `{name}`.");
        return entry with { Key = entry.Key with { Text = name } };
    }
}
