using Aurigraph.Conformance.Transcripts;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Vectors;

/// <summary>Maps node numbers in transcripts to validators: n is the n-th validator, 0 is no node.</summary>
internal static class NodeNumber
{
    private const long Max = 0xFFFFFF;

    /// <summary>Returns the node with a number.</summary>
    public static NodeId Read(Directive directive, long number) => number switch
    {
        0 => NodeId.None,
        <= Max => NodeId.Validator((int)number),
        _ => throw directive.Wrong($"nodes are numbered from 1 to {Max}; found {number}"),
    };

    /// <summary>Returns the number of a node.</summary>
    public static int Of(NodeId node) => node.IsNone ? 0 : node.Number;
}
