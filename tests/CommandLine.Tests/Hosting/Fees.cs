using System.Collections.Immutable;
using Aurigraph.Applications;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>Adds fees to a price in the order of a collection that has another order in each process.</summary>
internal sealed class Fees : IApplication
{
    private static readonly ImmutableDictionary<string, int> Percents =
        new Dictionary<string, int> { ["tax"] = 19, ["venue"] = 7, ["card"] = 3, ["agent"] = 11 }.ToImmutableDictionary();

    public string Name => "fees";

    public int Version => 1;

    public IReadOnlyList<string> Kinds { get; } = ["purchase"];

    public void Generate(TransactionDraft draft)
    {
        draft.Writes(draft.Signer);
        draft.Add(100 + draft.NextAccount());
    }

    public bool Execute(Transaction transaction, AccountValues values)
    {
        values[transaction.Writes[0]] -=
            Percents.Values.Aggregate(transaction.Number(0), (price, percent) => price + (price * percent / 100));
        return true;
    }

    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => true;
}
