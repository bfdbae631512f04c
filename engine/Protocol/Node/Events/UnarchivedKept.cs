using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>What a validator keeps for archives beyond its log has changed.</summary>
/// <param name="Node">The node.</param>
/// <param name="First">The first entry that it keeps; 0 if there is none.</param>
/// <param name="Entries">How many of the kept entries no archive has confirmed.</param>
/// <param name="Bytes">About how much of the disk they take.</param>
/// <param name="RoomBytes">How much more they may take before the reserve of the disk is reached.</param>
/// <param name="Dropped">How many unconfirmed entries it has dropped for the reserve since its last such event.</param>
public sealed record UnarchivedKept(NodeId Node, LogIndex First, long Entries, long Bytes, long RoomBytes, long Dropped)
    : NodeEvent(Node), IStoredEvent<UnarchivedKept>
{
    private const string Remedy = "Start a slim node with an archive, or enlarge the disk";

    /// <inheritdoc/>
    public static byte Number => 42;

    /// <summary>Whether the entries have taken more than half of the room that they may take.</summary>
    public bool IsShortOfRoom => Entries > 0 && Bytes > RoomBytes;

    /// <inheritdoc/>
    public override string Text =>
        Dropped > 0 ? $"drops {Counted(Dropped)} that no archive has confirmed, because its disk is down to its reserve. {Remedy}"
        : IsShortOfRoom ? $"{Keeps}, and will drop the oldest after another {NumberFormat.Bytes(RoomBytes)}. {Remedy}"
        : Entries > 0 ? Keeps
        : "keeps no entries that archives lack";

    /// <inheritdoc/>
    public override bool IsDetail => Dropped == 0 && !IsShortOfRoom;

    private string Keeps => $"keeps {Counted(Entries)} ({NumberFormat.Bytes(Bytes)}) that no archive has confirmed";

    /// <inheritdoc/>
    public static UnarchivedKept Read(NodeId node, ref EventReader fields) =>
        new(node, fields.Index(), fields.Long(), fields.Long(), fields.Long(), fields.Long());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(First.Value).Long(Entries).Long(Bytes).Long(RoomBytes).Long(Dropped);

    private static string Counted(long entries) => NumberFormat.Plural(entries, "entry", "entries");
}
