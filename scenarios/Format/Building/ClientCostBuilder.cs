using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Leaves the cost table of a scenario with exactly the costs of its clients. Those of other protocols would be drawn in studies,
/// and nodes of 0.2.0 could not read a resolved scenario that has them.</summary>
internal static class ClientCostBuilder
{
    /// <summary>The source of a cost that the table did not have.</summary>
    public const string Borrowed = "guess: the value of the reference table, which is another machine";

    private const double BorrowedUncertainty = 0.5;

    /// <summary>Removes the costs of other protocols, and borrows missing ones.</summary>
    /// <param name="table">The table, with the values of its base.</param>
    /// <param name="workload">The group <c>workload</c>; null if it could not be read.</param>
    /// <param name="readReference">Reads the reference table.</param>
    /// <param name="context">Knows the keys that have a range. They stay.</param>
    public static void Complete(KeyValues table, KeyValues? workload, Func<KeyValues?> readReference, ReadContext context)
    {
        KeyValues? client = workload?.GetOr(WorkloadKeys.Client, null);
        ClientProtocol protocol = client?.GetOr(WorkloadKeys.Protocol, ClientProtocol.Driver) ?? ClientProtocol.Driver;
        NodeCost[] used = [.. ClientCosts.Of(protocol, client?.GetOr(WorkloadKeys.ClientTls, false) ?? false)
            .Union(WorkloadBuilder.QueriesOf(workload) > 0 ? ClientCosts.OfQueries(protocol) : [])];
        foreach (Key key in ClientCosts.All.Except(used).Select(KeyOf).Where(key => !context.Inputs.Has(table.PathOf(key))))
            table.Remove(key);

        Key[] missing = [.. used.Select(KeyOf).Where(key => !table.Has(key))];
        if (missing.Length == 0 || !CostKeys.OfNode.Any(table.Has) || readReference() is not { } reference)
            return;
        // The table of an earlier release lacks the protocols that came later.
        foreach (Key key in missing.Where(reference.Has))
            table.Set(key, AsGuess(reference.Value(key)), null);
    }

    /// <summary>The key of a cost.</summary>
    public static Key KeyOf(NodeCost cost) => CostKeys.OfNode[(int)cost];

    private static object AsGuess(object? stated) => stated switch
    {
        Stated<double> time => new Stated<double>(time.Value, BorrowedUncertainty, Borrowed),
        Stated<ByteCount> size => new Stated<ByteCount>(size.Value, BorrowedUncertainty, Borrowed),
        _ => throw new InvalidOperationException("A cost of clients is neither a time nor a size."),
    };
}
