using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Queries;

/// <summary>Queries of balances became due, or ended.</summary>
/// <param name="Node">The node that they are for.</param>
/// <param name="Group">The queries. They are all inside the measurement window, or all outside it.</param>
/// <param name="Step">What happened.</param>
/// <param name="Applied">For an answer, the last entry that it is known to include.</param>
public sealed record Queried(NodeId Node, QueryGroup Group, QueryStep Step, LogIndex Applied = default)
    : NodeEvent(Node), IStoredEvent<Queried>
{
    /// <inheritdoc/>
    public static byte Number => 40;

    /// <inheritdoc/>
    public override string Text => Step switch
    {
        QueryStep.Due => $"is asked for {Balances}",
        QueryStep.Answered => $"returns {Balances} after entry {Applied}",
        QueryStep.Refused => $"refuses to return {Balances}",
        _ => $"does not return {Balances} in time",
    };

    /// <inheritdoc/>
    public override bool IsDetail => true;

    private string Balances => Counted.Of(Group.Count, "balance");

    /// <inheritdoc/>
    public static Queried Read(NodeId node, ref EventReader fields) =>
        new(node, QueryGroup.Read(ref fields), (QueryStep)fields.Byte(), fields.Index());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => Group.Write(fields).Byte((byte)Step).Long(Applied.Value);
}

/// <summary>What happens to a query. It becomes due, and then ends in one of the other ways.</summary>
public enum QueryStep
{
    /// <summary>Its client wants to send it.</summary>
    Due,

    /// <summary>Its client has the balance.</summary>
    Answered,

    /// <summary>The node refused it, or could not be reached.</summary>
    Refused,

    /// <summary>Its client has stopped waiting.</summary>
    GivenUp,
}
