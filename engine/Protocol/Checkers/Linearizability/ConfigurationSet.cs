using Aurigraph.Units;

namespace Aurigraph.Checkers.Linearizability;

/// <summary>The configurations that a search visited. It forgets those that others make needless.</summary>
/// <remarks>
/// <para>A configuration consists of a place and the pending operations used to reach it. One that used no more of any class than another
/// at the same place makes that one needless: whatever can follow the other can follow it, too.</para>
/// <para>All configurations are stored in one array. Those at the same place form a list. A hash table with open addressing and linear
/// probing holds the position of each list. Places are compared in full; the hash only locates them.</para>
/// </remarks>
internal sealed class ConfigurationSet
{
    private const int InitialSlots = 64;
    private const int None = -1;

    // The number of configurations at a place that a new one is compared with, latest first. More would be slow and seldom help.
    private const int ComparedMax = 100;

    // The numbers before each configuration: position of the next one at the same place, length of the place, length of the usage.
    private const int Header = 3;

    // The configurations, each after its header. Used up to _used.
    private int[] _members = new int[InitialSlots * 4];

    // The position of the first configuration at a place, or None. The length is a power of two; at most half of the slots are in use.
    private int[] _slots = NewSlots(InitialSlots);

    // The position after the last configuration in _members.
    private int _used;

    // The number of slots in use.
    private int _places;

    /// <summary>The number of configurations added.</summary>
    public int Count { get; private set; }

    /// <summary>The memory used, in bytes.</summary>
    public long Bytes => sizeof(int) * ((long)_members.Length + _slots.Length);

    /// <summary>Adds a configuration. Returns false if the set holds one that makes it needless.</summary>
    /// <param name="place">Everything else that decides how the search can continue.</param>
    /// <param name="usage">The classes of pending operations that were used, ascending, each with the number of operations.</param>
    /// <exception cref="InvariantException">The set would exceed the maximum length of an array. Limit its size before.</exception>
    public bool Add(ReadOnlySpan<int> place, ReadOnlySpan<int> usage)
    {
        int slot = SlotOf(place);
        int previous = None;
        int compared = 0;
        for (int member = _slots[slot]; member != None && compared < ComparedMax; member = _members[member], compared++)
        {
            if (IsWithin(UsageOf(member), usage))
                return false;
            if (!IsWithin(usage, UsageOf(member)))
                previous = member;
            else if (previous == None)
                _slots[slot] = _members[member];
            else
                _members[previous] = _members[member];
        }
        _places += _slots[slot] == None ? 1 : 0;
        _slots[slot] = Store(_slots[slot], place, usage);
        Count++;
        if (_places > _slots.Length / 2)
            Widen();
        return true;
    }

    // Whether the second usage has at least as many operations of each class as the first.
    private static bool IsWithin(ReadOnlySpan<int> few, ReadOnlySpan<int> many)
    {
        int at = 0;
        for (int i = 0; i < few.Length; i += 2)
        {
            while (at < many.Length && many[at] < few[i])
                at += 2;
            if (at == many.Length || many[at] != few[i] || many[at + 1] < few[i + 1])
                return false;
        }
        return true;
    }

    private int SlotOf(ReadOnlySpan<int> place)
    {
        int slot = (int)(HashOf(place) & (uint)(_slots.Length - 1));
        while (_slots[slot] != None && !PlaceOf(_slots[slot]).SequenceEqual(place))
            slot = (slot + 1) & (_slots.Length - 1);
        return slot;
    }

    private ReadOnlySpan<int> PlaceOf(int member) => _members.AsSpan(member + Header, _members[member + 1]);

    private ReadOnlySpan<int> UsageOf(int member) => _members.AsSpan(member + Header + _members[member + 1], _members[member + 2]);

    private int Store(int next, ReadOnlySpan<int> place, ReadOnlySpan<int> usage)
    {
        int member = _used;
        long needed = (long)_used + Header + place.Length + usage.Length;
        if (needed > Array.MaxLength)
            throw new InvariantException($"A set of {Count} configurations needs {needed} numbers, more than an array can hold.");
        if (needed > _members.Length)
            Array.Resize(ref _members, (int)Math.Min(Array.MaxLength, Math.Max(needed, 2L * _members.Length)));
        (_members[member], _members[member + 1], _members[member + 2]) = (next, place.Length, usage.Length);
        place.CopyTo(_members.AsSpan(member + Header));
        usage.CopyTo(_members.AsSpan(member + Header + place.Length));
        _used = (int)needed;
        return member;
    }

    private void Widen()
    {
        int[] old = _slots;
        _slots = NewSlots(old.Length * 2);
        foreach (int first in old.Where(f => f != None))
            _slots[SlotOf(PlaceOf(first))] = first;
    }

    private static int[] NewSlots(int count)
    {
        int[] slots = new int[count];
        Array.Fill(slots, None);
        return slots;
    }

    private static ulong HashOf(ReadOnlySpan<int> place)
    {
        ulong hash = StableHash.Empty;
        foreach (int number in place)
            hash = StableHash.Mix(hash, number);
        return hash ^ (hash >> 32);
    }
}
