using CsCheck;

namespace Aurigraph.Units.Tests;

public sealed class NodeMapTests
{
    private static readonly Gen<NodeId> Node =
        Gen.Select(Gen.Enum<NodeRole>(), Gen.OneOf(Gen.Int[1, 40], Gen.Int[1, 0xFF_FFFF]), (role, number) => new NodeId(role, number));

    [Fact]
    [Trait("Category", "property")]
    public void It_behaves_like_a_sorted_dictionary() => Gen.Select(Node, Gen.Int).Array[0, 300].Sample(changes =>
    {
        var map = new NodeMap<int>();
        var expected = new SortedDictionary<NodeId, int>();
        foreach ((NodeId node, int value) in changes)
        {
            Assert.Equal(expected.GetValueOrDefault(node), map[node]);
            map.At(node) = expected[node] = value;
        }
        Assert.Equal(expected.Values, map.Values());
        Assert.Equal(0, map[NodeId.None]);
    });

    [Fact]
    public void Only_a_node_can_have_a_value() => Assert.Throws<ArgumentException>(() => new NodeMap<int>().At(NodeId.None));
}
