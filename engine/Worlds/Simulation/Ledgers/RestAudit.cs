using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using Aurigraph.Consensus;
using Aurigraph.Node;
using Aurigraph.Ordering;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Storage;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Finds leaks. A seed ends long before a leak fills a node's memory, so this walks through the objects of a node whose network
/// has settled, and looks for what they have not let go of. <see cref="KeptAtRestAttribute"/> has the rules.</summary>
internal sealed class RestAudit
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly Assembly[] NodeCode =
        [typeof(NodeEntry).Assembly, typeof(BatchOrdering).Assembly, typeof(OrderingProtocol).Assembly, typeof(NodeStorage).Assembly];

    private static readonly ConditionalWeakTable<Type, Watched[]> Fields = [];

    private readonly SimulatedNode _node;
    private readonly int _restarts;
    private readonly HashSet<object> _visited = new(ReferenceEqualityComparer.Instance);
    private readonly List<(object Owner, Watched Field)> _overfull = [];

    /// <summary>Walks through a running node.</summary>
    public RestAudit(SimulatedNode node)
    {
        (_node, _restarts) = (node, node.Restarts);
        foreach (object root in node.Parts.Append(((StoresOnFiles)node.Stores).Storage))
            Visit(root);
    }

    /// <summary>The fields that held too much then and still do, as clauses. Timers may empty them.</summary>
    public IEnumerable<string> Leftovers => _overfull
        .Where(one => _node.IsUp && _node.Restarts == _restarts && IsOverfull(one.Owner, one.Field))
        .Select(one => $"{_node.Id} is idle, but its {one.Field.Name} still holds {SizeOf(one.Field.Info.GetValue(one.Owner))}");

    private static long SizeOf(object? value) => value switch
    {
        null => 0,
        ICollection items => items.Count,
        long number => number,
        int number => number,
        _ => value.GetType().GetProperty(nameof(ICollection.Count))?.GetValue(value) as int? ?? 1,
    };

    private static bool IsNodeCode(Type? type) => type is { Namespace: not null } && NodeCode.Contains(type.Assembly);

    private static IEnumerable<Watched> FieldsOf(Type? type) => !IsNodeCode(type) ? []
        : FieldsOf(type!.BaseType).Concat(type.GetFields(Declared).OrderBy(field => field.MetadataToken)
            .Select(field => new Watched(field, RuleOf(field)))
            .Where(field => field.Rule is not null || !field.Info.FieldType.IsValueType));

    private static KeptAtRestAttribute? RuleOf(FieldInfo field)
    {
        Type type = field.FieldType;
        bool canGrow = type is { IsClass: true, Namespace: "System.Collections.Generic", GenericTypeArguments: [var key, ..] }
            && key != typeof(NodeId);
        // A parameter of a primary constructor belongs to whoever has passed it.
        bool isOwned = !field.Name.EndsWith(">P", StringComparison.Ordinal);
        return field.GetCustomAttribute<KeptAtRestAttribute>() ?? (canGrow && isOwned ? new KeptAtRestAttribute(0) : null);
    }

    private bool IsOverfull(object owner, Watched field) => field.Rule is { } rule
        && SizeOf(field.Info.GetValue(owner)) > rule.Most + AllowanceOf(owner, field, rule);

    private long AllowanceOf(object owner, Watched field, KeptAtRestAttribute rule) =>
        (rule.PerEntry ? _node.Stores.Durable.Entries.Count : 0)
        + (rule.Plus is { } name ? SizeOf(field.Info.DeclaringType!.GetProperty(name, Declared)!.GetValue(owner)) : 0);

    private void Visit(object? item)
    {
        if (item is null || !IsNodeCode(item.GetType()) || !_visited.Add(item))
            return;
        foreach (Watched field in Fields.GetValue(item.GetType(), type => [.. FieldsOf(type)]))
        {
            if (IsOverfull(item, field))
                _overfull.Add((item, field));
            if (!field.Info.FieldType.IsValueType)
                VisitValue(field.Info.GetValue(item));
        }
    }

    /// <summary>Arrays and tables of objects hold parts of the node. Other collections hold its data.</summary>
    private void VisitValue(object? value)
    {
        IEnumerable parts = value switch
        {
            IDictionary table when table.GetType().GenericTypeArguments is [_, { IsClass: true }] => table.Values,
            object[] array when IsNodeCode(array.GetType()) => array,
            _ => Array.Empty<object>(),
        };
        Visit(value);
        foreach (object? part in parts)
            Visit(part);
    }

    private sealed record Watched(FieldInfo Info, KeptAtRestAttribute? Rule)
    {
        public string Name => $"{Info.DeclaringType!.Name}.{Info.Name}";
    }
}
