using System.Diagnostics.CodeAnalysis;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Costs;

/// <summary>Reads and writes cost tables as files.</summary>
public static class CostTableFile
{
    private static readonly SourceFile Nowhere = new("", null);

    /// <summary>The table that scenarios use by default.</summary>
    public static CostTableContent Reference => TryRead("reference", out CostTableContent? content, out IReadOnlyList<ScenarioError> errors)
        ? content
        : throw new InvalidOperationException($"The reference table of the catalog has errors: {string.Join("; ", errors)}");

    /// <summary>The key of a signature scheme under <c>verifySignature</c>.</summary>
    public static string KeyOf(SignatureScheme scheme) => CostKeys.Schemes.First(known => known.Scheme == scheme).Name;

    /// <summary>Reads a table from the catalog or from a file.</summary>
    /// <param name="file">A name from the catalog, or a path.</param>
    /// <param name="content">The table; null if it has errors.</param>
    /// <param name="errors">All errors.</param>
    /// <returns>Whether the table has no errors.</returns>
    public static bool TryRead(string file, [NotNullWhen(true)] out CostTableContent? content, out IReadOnlyList<ScenarioError> errors)
    {
        ScenarioErrors list = new();
        ReadContext context = new(list, new PartFiles(Catalog.BuiltIn));
        content = null;
        PartShape part = new("costs", "a cost table", CostKeys.Group, CostKeys.Name);
        if (part.TryRead(new ScalarNode(Nowhere, 1, 1, file, true), "", context, out KeyValues? table))
        {
            CostTableBuilder.Complete(table, SignatureScheme.None, context);
            foreach (Key key in CostKeys.Required.Where(k => !table.Has(k) && list.Count == 0))
                list.Add(table.Node, key.Name, "the key is missing, both here and in the base of the table");
            content = list.Count == 0 ? Content(table) : null;
        }
        errors = list.ToList();
        return content is not null;
    }

    /// <summary>Writes a table as the text of a file.</summary>
    /// <param name="content">The table. All its cost keys must be keys of the format.</param>
    /// <param name="comment">Comment lines at the top of the file, without <c>#</c>.</param>
    /// <exception cref="ArgumentException">A cost has an unknown key or an invalid value.</exception>
    public static string Text(CostTableContent content, params IReadOnlyList<string> comment)
    {
        KeyValues table = Table(content);
        string text = string.Concat(comment.Select(line => $"# {PrintableText.Of(line)}\n"))
            + YamlText.Write((OutputMapping)CostKeys.Group.Write(table));
        ScenarioErrors errors = new();
        SourceNode? node = YamlTree.Load(text, Nowhere, errors);
        if (node is null || !CostKeys.Group.TryRead(node, "", new ReadContext(errors, new PartFiles(Catalog.BuiltIn)), out _))
            throw new ArgumentException($"The table cannot be read back: {string.Join("; ", errors.ToList())}", nameof(content));
        return text;
    }

    /// <summary>Replaces the times of an application in the text of a table, and keeps all other lines.</summary>
    /// <returns>The new text; null if the keys of the table do not begin their lines.</returns>
    public static string? WithApplication(string text, ApplicationCosts costs)
    {
        string[] lines = text.TrimEnd().Split('\n');
        string[] before = [.. lines.TakeWhile(line => !line.StartsWith($"{CostKeys.Application.Name}:", StringComparison.Ordinal))];
        IEnumerable<string> after = lines.Skip(before.Length + 1).SkipWhile(line => line.Length == 0 || char.IsWhiteSpace(line[0]));
        string changed = string.Join('\n', [.. before, costs.ToYaml().TrimEnd(), .. after, ""]);
        ReadContext context = new(new ScenarioErrors(), new PartFiles(Catalog.BuiltIn));
        return YamlTree.Load(changed, Nowhere, context.Errors) is { } node && CostKeys.Group.TryRead(node, "", context, out _)
            ? changed : null;
    }

    private static CostTableContent Content(KeyValues table)
    {
        SortedDictionary<string, double> kernel = new(StringComparer.Ordinal);
        if (table.TryGet(CostKeys.Kernel, out KeyValues? kernels))
        {
            foreach (Key<double> key in KernelKeys.All.Where(kernels.Has))
                kernel[key.Name] = kernels.Get(key);
        }
        return new CostTableContent
        {
            Name = table.Get(CostKeys.Name),
            Software = table.GetOr(CostKeys.Software, null),
            FailedCheck = table.GetOr(CostKeys.FailedCheck, null),
            Date = table.GetOr(CostKeys.Date, null),
            Machine = table.GetOr(CostKeys.MeasuredOn, null),
            Version = table.GetOr(CostKeys.Version, null),
            Kernel = kernel,
            MachineSpeed = table.TryGet(CostKeys.MachineSpeed, out double speed) ? speed : null,
            MachineSpeedSpread = table.TryGet(CostKeys.MachineSpeedSpread, out double spread) ? spread : null,
            Application = ApplicationCosts.In(table),
            Costs = [.. CostKeys.Costs.Where(table.Has).SelectMany(key => Statements(key, table))],
        };
    }

    private static IEnumerable<CostStatement> Statements(Key key, KeyValues table)
    {
        switch (table.Value(key))
        {
            case Stated<double> cost:
                return [new(key.Name, cost.Value, cost.Uncertainty, cost.Source)];
            case Stated<Duration> time:
                return [new(key.Name, time.Value.Nanoseconds, time.Uncertainty, time.Source)];
            case Stated<Bandwidth> bandwidth:
                return [new(key.Name, bandwidth.Value.BytesPerSecond, bandwidth.Uncertainty, bandwidth.Source)];
            case Stated<Rate> rate:
                return [new(key.Name, rate.Value.PerSecond, rate.Uncertainty, rate.Source)];
            case Stated<ByteCount> size:
                return [new(key.Name, size.Value.Bytes, size.Uncertainty, size.Source)];
            case Duration time:
                return [new(key.Name, time.Nanoseconds, null, null)];
            case double number:
                return [new(key.Name, number, null, null)];
            case Either<Stated<double>> { Group: { } group }:
                return CostKeys.BySchemeKeys.Where(group.Has).Select(k => (k.Name, Cost: group.Get(k)))
                    .Select(s => new CostStatement($"{key.Name}.{s.Name}", s.Cost.Value, s.Cost.Uncertainty, s.Cost.Source));
            case Either<Stated<double>> { Scalar: { } same }:
                return CostKeys.Schemes.Select(s => new CostStatement($"{key.Name}.{s.Name}", same.Value, same.Uncertainty, same.Source));
            default:
                throw new InvalidOperationException($"The cost {key.Name} has an unexpected type.");
        }
    }

    private static KeyValues Table(CostTableContent content)
    {
        ScalarNode nowhere = new(Nowhere, 1, 1, "", true);
        KeyValues table = new(CostKeys.Group, nowhere, "");
        KeyValues byScheme = new(CostKeys.ByScheme, nowhere, CostKeys.VerifySignature.Name);
        KeyValues kernel = new(KernelKeys.Group, nowhere, CostKeys.Kernel.Name);
        table.Set(CostKeys.Name, content.Name, null);
        if (content.Software is { } software)
            table.Set(CostKeys.Software, software, null);
        if (content.FailedCheck is { } failed)
            table.Set(CostKeys.FailedCheck, failed, null);
        if (content.Date is { } date)
            table.Set(CostKeys.Date, date, null);
        if (content.Machine is { } machine)
            table.Set(CostKeys.MeasuredOn, machine, null);
        if (content.Version is { } version)
            table.Set(CostKeys.Version, version, null);
        foreach (Key<double> key in KernelKeys.All.Where(k => content.Kernel.ContainsKey(k.Name)))
            kernel.Set(key, content.Kernel[key.Name], null);
        table.Set(CostKeys.Kernel, kernel, null);
        if (content.MachineSpeed is { } speed)
            table.Set(CostKeys.MachineSpeed, speed, null);
        if (content.MachineSpeedSpread is { } spread)
            table.Set(CostKeys.MachineSpeedSpread, spread, null);
        if (content.Application is { } application)
            table.Set(CostKeys.Application, application.ToValues(), null);
        foreach (CostStatement cost in content.Costs)
            Set(table, byScheme, cost);
        table.Set(CostKeys.VerifySignature, new Either<Stated<double>>(null, byScheme), null);
        return table;
    }

    private static void Set(KeyValues table, KeyValues byScheme, CostStatement cost)
    {
        string prefix = CostKeys.VerifySignature.Name + ".";
        bool ofScheme = cost.Key.StartsWith(prefix, StringComparison.Ordinal);
        IEnumerable<Key> keys = ofScheme ? CostKeys.BySchemeKeys : CostKeys.Costs;
        Key key = keys.FirstOrDefault(k => k.Name == (ofScheme ? cost.Key[prefix.Length..] : cost.Key))
            ?? throw new ArgumentException($"`{cost.Key}` is not a cost of the format.", nameof(cost));
        (ofScheme ? byScheme : table).Set(key, Value(key, cost), null);
    }

    private static object Value(Key key, CostStatement cost) => key switch
    {
        Key<Stated<double>> => new Stated<double>(cost.Value, cost.Uncertainty, cost.Source),
        Key<Stated<Duration>> => new Stated<Duration>(new Duration((long)Math.Round(cost.Value)), cost.Uncertainty, cost.Source),
        Key<Stated<Bandwidth>> => new Stated<Bandwidth>(new Bandwidth(cost.Value), cost.Uncertainty, cost.Source),
        Key<Stated<Rate>> => new Stated<Rate>(new Rate(cost.Value), cost.Uncertainty, cost.Source),
        Key<Stated<ByteCount>> => new Stated<ByteCount>(new ByteCount((long)Math.Round(cost.Value)), cost.Uncertainty, cost.Source),
        Key<Duration> => new Duration((long)Math.Round(cost.Value)),
        Key<double> => cost.Value,
        _ => throw new ArgumentException($"`{cost.Key}` needs one value per scheme.", nameof(cost)),
    };
}
