using System.Reflection;
using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Journal;

/// <summary>Finds all events that journals keep, so that a new event needs no entry in a list.</summary>
internal static class EventRegistry
{
    private static readonly EventFormat?[] Events = Find();

    private delegate NodeEvent Read(NodeId node, ref EventReader fields);

    /// <summary>The number of an event in journals; 0 if journals do not keep it.</summary>
    public static byte NumberOf(NodeEvent nodeEvent) => Numbers.GetValueOrDefault(nodeEvent.GetType());

    /// <summary>Writes the fields of an event that has a number.</summary>
    public static void Write(byte number, NodeEvent what, EventWriter fields) => Events[number]!.Write(what, fields);

    /// <summary>Reads an event.</summary>
    /// <exception cref="FormatException">The number is unknown, or the fields are damaged.</exception>
    public static NodeEvent ReadEvent(byte number, NodeId node, ref EventReader fields) => Events[number] is { } stored
        ? stored.Read(node, ref fields)
        : throw new FormatException($"A journal contains event {number}, which this version does not know.");

    private static readonly Dictionary<Type, byte> Numbers =
        Events.Index().Where(e => e.Item is not null).ToDictionary(e => e.Item!.Type, e => (byte)e.Index);

    private static EventFormat?[] Find()
    {
        var found = new EventFormat?[byte.MaxValue + 1];
        MethodInfo describe = typeof(EventRegistry).GetMethod(nameof(Describe), BindingFlags.NonPublic | BindingFlags.Static)!;
        foreach (Type type in new[] { typeof(NodeEvent), typeof(EventRegistry) }.SelectMany(t => t.Assembly.GetTypes()))
        {
            if (!type.GetInterfaces().Any(i => i.IsGenericType && i.GetGenericTypeDefinition() == typeof(IStoredEvent<>)))
                continue;
            (byte number, EventFormat stored) = ((byte, EventFormat))describe.MakeGenericMethod(type).Invoke(null, null)!;
            if (number == 0 || found[number] is not null)
                throw new InvariantException(
                    $"{type.Name} has the number {number} in journals, which is 0 or taken by {found[number]?.Type.Name}.");
            found[number] = stored;
        }
        return found;
    }

    private static (byte Number, EventFormat Event) Describe<T>()
        where T : NodeEvent, IStoredEvent<T> =>
        (T.Number, new EventFormat(
            typeof(T), (NodeId node, ref EventReader fields) => T.Read(node, ref fields), (what, fields) => ((T)what).Write(fields)));

    private sealed record EventFormat(Type Type, Read Read, Action<NodeEvent, EventWriter> Write);
}
