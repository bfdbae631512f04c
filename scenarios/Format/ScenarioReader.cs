using Aurigraph.Experiment;
using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Capsules;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Uncertainty;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Reads scenario files. Reports all errors at once, and unknown keys are errors.</summary>
public static class ScenarioReader
{
    /// <summary>Reads a file, or a scenario from the catalog if there is no such file.</summary>
    /// <param name="path">A path, or a name from the catalog such as <c>option-b</c>.</param>
    /// <param name="overrides">Overrides of the form <c>path=value</c>, applied in order. List items count from 0
    /// (<c>workload.stages[0].rate=50K/s</c>), and <c>[*]</c> stands for all. Keys of parts that are given by name can be set, too
    /// (<c>deployment.process=node</c>).</param>
    /// <param name="catalog">Where names are looked up; null: the built-in catalog.</param>
    public static ScenarioReading Read(string path, IReadOnlyList<string>? overrides = null, Catalog? catalog = null) =>
        Read(path, (node, context) => Overridden(node, overrides, context), catalog ?? Catalog.BuiltIn);

    /// <summary>Reads a file, or a scenario from the catalog if there is no such file, and changes its tree before it is
    /// resolved.</summary>
    internal static ScenarioReading Read(string path, Func<SourceNode, ReadContext, SourceNode> change, Catalog catalog)
    {
        if (!File.Exists(path) && catalog.Scenario(path) is { } found)
            return ReadText(found, new SourceFile($"catalog {path}", null, ""), change, catalog);
        string? text = PartFiles.ReadFile(path, out string? error);
        if (text is not null)
            return ReadText(text, new SourceFile(path, Path.GetDirectoryName(path)), change, catalog);
        IEnumerable<string> names = catalog.Scenarios().Select(s => s.Name);
        string hint = File.Exists(path) || Directory.Exists(path)
            ? "" : $"; the catalog has no such scenario either{NearestName.Hint(path, names)}";
        return Failed([new ScenarioError(path, 0, 0, "", error + hint)]);
    }

    /// <summary>Reads a text.</summary>
    /// <param name="text">The scenario.</param>
    /// <param name="path">Path to show in error messages. Relative paths in the text start at its folder.</param>
    /// <param name="overrides">Overrides, as for a file.</param>
    /// <param name="catalog">Where names are looked up; null: the built-in catalog.</param>
    public static ScenarioReading ReadText(string text, string path, IReadOnlyList<string>? overrides = null, Catalog? catalog = null) =>
        ReadText(text, new SourceFile(path, Path.GetDirectoryName(path)), (node, context) => Overridden(node, overrides, context),
            catalog ?? Catalog.BuiltIn);

    /// <summary>Reads a scenario from the built-in catalog, with overrides from somebody who must not read files on this machine.
    /// References to files are errors.</summary>
    /// <param name="name">The name in the catalog.</param>
    /// <param name="overrides">Overrides, as for a file.</param>
    public static ScenarioReading ReadClosed(string name, IReadOnlyList<string> overrides) =>
        Catalog.BuiltIn.Scenario(name) is { } found
            ? ReadText(found, new SourceFile($"catalog {name}", null, ""),
                (node, context) => Overridden(node, overrides, context), Catalog.BuiltIn, isClosed: true)
            : Failed([new ScenarioError(name, 0, 0, "",
                $"the catalog has no such scenario{NearestName.Hint(name, Catalog.BuiltIn.Scenarios().Select(s => s.Name))}")]);

    /// <summary>Reads only the experiment of a text, without warnings and without writing it out. Null if the text has errors.</summary>
    public static ExperimentDefinition? ExperimentOf(string text)
    {
        ReadContext context = new(new ScenarioErrors(), new PartFiles(Catalog.BuiltIn));
        SourceNode? node = YamlTree.Load(text, new SourceFile("scenario", null), context.Errors);
        return node is null ? null : ResolvedScenario.Of(StoredScenario.Converted(node, context), context)?.Experiment;
    }

    /// <summary>Reads a file that must not refer to other files, with overrides that must not either.</summary>
    /// <param name="path">The file.</param>
    /// <param name="overrides">Overrides of the form <c>path=value</c>.</param>
    public static ScenarioReading ReadClosedFile(string path, IReadOnlyList<string> overrides) =>
        PartFiles.ReadFile(path, out string? error) is { } text
            ? ReadClosedText(text, path, overrides) : Failed([new ScenarioError(path, 0, 0, "", error!)]);

    /// <summary>Reads a text that must not refer to files, with overrides that must not either.</summary>
    /// <param name="text">The scenario.</param>
    /// <param name="path">Error messages show the last part of this path.</param>
    /// <param name="overrides">Overrides of the form <c>path=value</c>.</param>
    public static ScenarioReading ReadClosedText(string text, string path, IReadOnlyList<string> overrides) =>
        ReadText(text, new SourceFile(Path.GetFileName(path), null),
            (node, context) => Overridden(node, overrides, context), Catalog.BuiltIn, isClosed: true);

    private static ScenarioReading ReadText(
        string text, SourceFile file, Func<SourceNode, ReadContext, SourceNode> change, Catalog catalog, bool isClosed = false)
    {
        ScenarioErrors errors = new();
        ReadContext context = new(errors, new PartFiles(catalog, isClosed));
        SourceNode? node = YamlTree.Load(text, file, errors);
        if (node is null)
        {
            return Failed([.. errors.ToList().Select(e => e.Message == YamlTree.Empty
                ? e with { Message = $"{e.Message}; a scenario starts with `{ScenarioKeys.Schema.Name}: {ScenarioKeys.FormatName}`" }
                : e)]);
        }
        node = change(StoredScenario.Converted(node, context), context);
        if (ResolvedScenario.Of(node, context) is not { } resolved)
            return Failed(errors.ToList());
        (KeyValues root, ExperimentDefinition experiment) = (resolved.Root, resolved.Experiment);
        Capsule.Check(text, root, context);
        if (errors.Count > 0)
            return Failed(errors.ToList());
        root.Remove(ScenarioKeys.Capsule);
        resolved.WithChaos?.Remove(ScenarioKeys.Capsule);
        IReadOnlyList<DrawnInput> inputs = [.. context.Inputs.Inputs.Select(i => InputOwner.Named(i, root)),
            .. CostInputs.Of(root, experiment.Costs, context.Inputs), .. CostInputs.OfApplication(root, experiment, context.Inputs)];
        string Written(KeyValues values) => YamlText.Write(StatementsInOutput.Put((OutputMapping)ScenarioKeys.Root.Write(values), inputs));
        return new ScenarioReading
        {
            Experiment = experiment,
            Errors = [],
            Warnings = [.. OverrideAdvice.Of(context.Overrides, resolved.FullSpeed, root), .. ScenarioWarnings.Of(resolved.FullSpeed, root),
                .. context.Warnings.Warnings.Distinct(), .. MatrixAdvice.Of(experiment, context.Tables)],
            Tables = [.. context.Tables.Distinct()],
            ContainerGroups = DeploymentBuilder.GroupSizes(root),
            LeavesPortsOpen = !root.TryGet(ScenarioKeys.Live, out KeyValues? live) || !LiveKeys.OfConnections.Any(live.IsWritten),
            ResolvedYaml = Written(root),
            ChaosYaml = resolved.WithChaos is { } withChaos ? Written(withChaos) : null,
            OwnYaml = SourceText.Write(Capsule.Open((MappingNode)root.Node)),
            IsClosed = isClosed,
            Draws = new ScenarioDraws(node, inputs, context.Parts),
        };
    }

    private static SourceNode Overridden(SourceNode node, IReadOnlyList<string>? overrides, ReadContext context) =>
        (overrides ?? []).Aggregate(node, (tree, text) => ScenarioOverride.Apply(tree, text, context));

    private static ScenarioReading Failed(IReadOnlyList<ScenarioError> errors) =>
        new() { Experiment = null, Errors = errors, Warnings = [], ResolvedYaml = "" };
}
