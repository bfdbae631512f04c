using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Costs;

/// <summary>The CPU times of a user's application, as a cost table states them.</summary>
/// <param name="Name">The name of the application.</param>
/// <param name="Version">The version that was timed; at least 1.</param>
/// <param name="Kinds">The kinds that were timed; at least one.</param>
public sealed record ApplicationCosts(string Name, int Version, IReadOnlyList<KindCost> Kinds)
{
    /// <summary>Multiplies all times; above 0.</summary>
    public double Factor { get; init; } = 1;

    /// <summary>The relative uncertainty of all times together, from 0 to 1; null if it is not stated.</summary>
    public double? Uncertainty { get; init; }

    /// <summary>Where the times come from; null if it is not stated.</summary>
    public string? Source { get; init; }

    /// <summary>The key <c>application</c> of a cost table, as YAML with a final newline.</summary>
    public string ToYaml() =>
        YamlText.Write(new OutputMapping([new(CostKeys.Application.Name, ApplicationCostKeys.Group.Write(ToValues()))], Flow: false));

    /// <summary>The times in a table; null unless it has name, version and kinds.</summary>
    internal static ApplicationCosts? In(KeyValues table)
    {
        if (!table.TryGet(CostKeys.Application, out KeyValues? group) || !group.TryGet(ApplicationCostKeys.Name, out string? name)
            || !group.TryGet(ApplicationCostKeys.Version, out int version) || !group.Has(ApplicationCostKeys.Kinds))
            return null;
        Stated<double> factor = FactorIn(table);
        KindCost[] kinds = [.. group.Get(ApplicationCostKeys.Kinds)
            .Select(kind => new KindCost(kind.Value.Get(ApplicationCostKeys.KindName), kind.Value.Get(ApplicationCostKeys.Cpu))
            {
                Declined = kind.Value.GetOr(ApplicationCostKeys.Declined, 0),
            })];
        return new(name, version, kinds) { Factor = factor.Value, Uncertainty = factor.Uncertainty, Source = factor.Source };
    }

    /// <summary>The factor of a table. It also applies to guessed times.</summary>
    internal static Stated<double> FactorIn(KeyValues table) =>
        table.GetOr(CostKeys.Application, null)?.GetOr(ApplicationCostKeys.Factor, null) ?? new Stated<double>(1, null, null);

    internal KeyValues ToValues()
    {
        ScalarNode nowhere = new(new SourceFile("", null), 1, 1, "", true);
        List<ListItem<KeyValues>> items = [];
        foreach (KindCost kind in Kinds)
        {
            KeyValues item = new(ApplicationCostKeys.Kind, nowhere, "");
            item.Set(ApplicationCostKeys.KindName, kind.Name, null);
            item.Set(ApplicationCostKeys.Cpu, kind.CpuNs, null);
            if (kind.Declined > 0)
                item.Set(ApplicationCostKeys.Declined, kind.Declined, null);
            items.Add(new ListItem<KeyValues>(item, nowhere, ""));
        }
        KeyValues group = new(ApplicationCostKeys.Group, nowhere, CostKeys.Application.Name);
        group.Set(ApplicationCostKeys.Name, Name, null);
        group.Set(ApplicationCostKeys.Version, Version, null);
        group.Set(ApplicationCostKeys.Factor, new Stated<double>(Factor, Uncertainty, Source), null);
        group.Set(ApplicationCostKeys.Kinds, items, null);
        return group;
    }
}

/// <summary>The time of one kind of transaction.</summary>
/// <param name="Name">The name of the kind.</param>
/// <param name="CpuNs">The mean CPU time to execute one, in nanoseconds; from 0 to one second.</param>
public sealed record KindCost(string Name, double CpuNs)
{
    /// <summary>The share of the sample that had no effect, from 0 to 1. It is 1 only if no transaction took effect.</summary>
    public double Declined { get; init; }
}
