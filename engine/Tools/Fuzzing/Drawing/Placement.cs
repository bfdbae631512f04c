namespace Aurigraph.Fuzzing.Drawing;

/// <summary>The nodes of one role.</summary>
/// <param name="Containers">The number of their containers.</param>
/// <param name="NodesEach">The nodes in each container.</param>
internal sealed record Placement(int Containers, int NodesEach)
{
    /// <summary>The number of nodes.</summary>
    public int Nodes => Containers * NodesEach;
}
