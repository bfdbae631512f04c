using System.Diagnostics.CodeAnalysis;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Mappings;

/// <summary>Reads mappings.</summary>
public static class MappingFile
{
    private const string Folder = "mappings";

    /// <summary>Names of the mappings in the catalog.</summary>
    public static IReadOnlyList<string> Names => Catalog.BuiltIn.Parts(Folder);

    /// <summary>Reads a mapping from the catalog or from a file.</summary>
    /// <param name="file">A name from the catalog, or a path.</param>
    /// <param name="mapping">The mapping; null if it has errors.</param>
    /// <param name="errors">All errors.</param>
    /// <returns>Whether the mapping has no errors.</returns>
    public static bool TryRead(string file, [NotNullWhen(true)] out MetricMapping? mapping, out IReadOnlyList<ScenarioError> errors)
    {
        ReadContext context = new(new ScenarioErrors(), new PartFiles(Catalog.BuiltIn));
        ScalarNode reference = new(new SourceFile("--mapping", null, null, true), 1, 1, file, true);
        SourceNode? root = WithBase(context.Parts.Load(Folder, reference, "", context.Errors, out string name), context);
        MetricMapping? read = root is not null && MappingKeys.Root.TryRead(root, "", context, out KeyValues? values)
            ? Build(name, values, context.Errors) : null;
        errors = context.Errors.ToList();
        mapping = errors.Count == 0 ? read : null;
        return mapping is not null;
    }

    private static SourceNode? WithBase(SourceNode? root, ReadContext context)
    {
        if (root is not MappingNode own || own.Find(MappingKeys.Base.Name) is not ScalarNode name || !TextShape.IsName(name.Text))
            return root;
        return context.Parts.Load(Folder, name, MappingKeys.Base.Name, context.Errors, out _) is MappingNode inherited
            ? own with { Entries = [.. own.Entries, .. inherited.Entries.Where(e => own.Find(e.Key.Text) is null)] } : null;
    }

    private static MetricMapping Build(string name, KeyValues values, ScenarioErrors errors)
    {
        Dictionary<MappedFigure, MappedQuery> queries = [];
        foreach ((MappedFigure figure, Key<KeyValues> key, string[] units) in MappingKeys.Figures.Where(f => values.Has(f.Key)))
            queries[figure] = Entry(key.Name, values.Get(key), units, errors);
        foreach ((MappedFigure figure, Key<KeyValues> key, _) in MappingKeys.Figures)
        {
            if (queries.GetValueOrDefault(figure)?.Combine == NodeCombination.Leader && !queries.ContainsKey(MappedFigure.Leader))
                errors.Add(values.At(key), key.Name, "`combine: leader` needs to know the leader; add the key `leader`, or use `median`");
        }
        string nodes = values.Get(MappingKeys.Nodes).Trim();
        if (!QueryUnits.IsSelector(nodes))
        {
            errors.Add(values.At(MappingKeys.Nodes), MappingKeys.Nodes.Name,
                $"`{nodes}` is no plain selector; name one metric that every node has, such as `up{{job=\"ledger\"}}`");
        }
        IReadOnlyList<ListItem<string>> described = values.GetOr(MappingKeys.DescribedBy, null) ?? [];
        foreach (ListItem<string> item in described.Where(i => i.Value.IndexOf('=', StringComparison.Ordinal) < 1))
            errors.Add(item.Node, item.Path, "PATH=VALUE was expected, such as `crypto.scheme=none`");
        // A file that does not build on the mapping of this project's node describes other software, named or not.
        bool isOwnNode = nodes.StartsWith("aurigraph_consensus_", StringComparison.Ordinal)
            || values.GetOr(MappingKeys.Base, null) == "aurigraph";
        string? software = values.GetOr(MappingKeys.Software, null) ?? (isOwnNode ? null : name);
        return new MetricMapping
        {
            Name = name,
            Software = software is null ? null : PrintableText.Short(PrintableText.Of(software).Trim(), 100),
            DescribedBy = [.. described.Select(i => i.Value)],
            Settle = values.Get(MappingKeys.Settle),
            Nodes = nodes,
            NodeLabel = values.GetOr(MappingKeys.NodeLabel, null)?.Trim(),
            Queries = queries,
        };
    }

    private static MappedQuery Entry(string key, KeyValues entry, string[] units, ScenarioErrors errors)
    {
        string query = entry.Get(MappingKeys.Query).Trim();
        string unit = entry.Get(MappingKeys.ValueUnit);
        string? count = entry.GetOr(MappingKeys.Count, null)?.Trim();
        string? named = QueryUnits.Named(query);
        if (!units.Contains(unit))
            Refuse(MappingKeys.ValueUnit, $"`{unit}` is no unit for the query `{query}`; `{key}` takes {NearestName.List(units)}");
        else if (unit != MappedQuery.Cores && QueryUnits.IsDerived(query))
            Refuse(MappingKeys.Query, $"`{query}` gives a rate or a quantile; give the counter itself, from which exact rates are taken");
        else if (named is not null && named != unit && !(unit == QueryUnits.Flag && named == QueryUnits.Count))
        {
            Refuse(MappingKeys.ValueUnit, $"the unit is `{unit}`, but the name in the query `{query}` says `{named}`; "
                + (units.Contains(named) ? $"write `unit: {named}`" : $"give a query in {NearestName.List(units)}")
                + ", or end the query with `* 1` if the name misleads");
        }
        if (count is not null && (QueryUnits.IsDerived(count) || QueryUnits.Named(count) is not (null or QueryUnits.Count)))
            Refuse(MappingKeys.Count, $"`{count}` is no counter of events; give the series that ends with `_count`");
        SourceNode at = entry.At(MappingKeys.Query);
        return new MappedQuery(key, $"{at.File.Name}:{at.Line}:{at.Column}", query, unit, QueryUnits.Factor(unit))
        {
            Count = count,
            IsFromAdmission = entry.GetOr(MappingKeys.From, false),
            Combine = entry.GetOr(MappingKeys.Combine, NodeCombination.Sum),
            IsCombineStated = entry.Has(MappingKeys.Combine),
            IsPerContainer = entry.GetOr(MappingKeys.Per, false),
        };

        void Refuse(Key wrong, string message) => errors.Add(entry.At(wrong), entry.PathOf(wrong), message);
    }
}
