using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios;

/// <summary>Lists the values of a scenario in the form that overrides use.</summary>
public static class ScenarioValues
{
    /// <summary>Returns each scalar and each empty list by its path, such as <c>deployment.containers[0].cores</c>, in the order of the
    /// file.</summary>
    /// <param name="resolvedYaml">A resolved scenario. Text that is not YAML has no values.</param>
    public static OrderedDictionary<string, string> Of(string resolvedYaml) =>
        new(Below("", YamlTree.Load(resolvedYaml, new SourceFile("scenario", null), new ScenarioErrors())));

    private static IEnumerable<KeyValuePair<string, string>> Below(string path, SourceNode? node) => node switch
    {
        MappingNode map => map.Entries.SelectMany(e => Below(path.Length == 0 ? e.Key.Text : $"{path}.{e.Key.Text}", e.Value)),
        SequenceNode { Items.Count: 0 } => [new(path, "[]")],
        SequenceNode list => list.Items.SelectMany((item, i) => Below($"{path}[{i}]", item)),
        ScalarNode scalar => [new(path, YamlText.Inline(new OutputScalar(scalar.Text, Free: !scalar.Plain)))],
        _ => [],
    };
}
