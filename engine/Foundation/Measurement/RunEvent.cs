using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>Something that happened at a node during a run.</summary>
/// <param name="At">When, from the start of the run.</param>
/// <param name="Node">Where.</param>
/// <param name="Text">What the node did, such as "votes for validator-2 in term 3".</param>
/// <param name="IsDetail">Whether events of this kind happen for every batch, entry or message.</param>
public sealed record RunEvent(VirtualTime At, NodeId Node, string Text, bool IsDetail)
{
    private const int NodeWidth = 13;

    /// <summary>Seconds from the start of the run, with six decimals.</summary>
    public string Seconds => string.Create(CultureInfo.InvariantCulture,
        $"{At.Nanoseconds / 1_000_000_000}.{At.Nanoseconds / 1000 % 1_000_000:000000}");

    /// <summary>The event as a line of a log: seconds, node, text.</summary>
    public string Line => $"{Seconds,11}  {Node.ToString().PadRight(NodeWidth)} {Text}";
}
