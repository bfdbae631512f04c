using Aurigraph.Applications;

namespace Aurigraph.Node.Records;

/// <summary>The memory that a lookup of records may fill. A small call can name large records, for example those that an earlier version
/// of the application has written. Records beyond this room are read one by one, when a call uses them.</summary>
/// <param name="Bytes">The bytes of values that the lookup may read; positive. Each of its threads may read one value more.</param>
/// <param name="ValueBytesMax">The size of the largest value that can be stored.</param>
public readonly record struct LookupRoom(long Bytes, int ValueBytesMax)
{
    /// <summary>Room for any records.</summary>
    public static LookupRoom Unlimited { get; } = new(long.MaxValue, 0);

    /// <summary>Stands for the value of a record that was not read. Compare it by reference.</summary>
    public static byte[] Unread => AccountValues.Unread;
}
