using System.Numerics;

namespace Aurigraph.Node.Ledger;

/// <summary>An array of numbers whose content at one moment can be read by a second thread while the first goes on changing it. Neither
/// waits for the other, and freezing copies nothing: the first change of a number that is still to be read saves its old value.
/// <para>The saved values have an array of their own, so memory is constant however slow the reader is.</para></summary>
/// <param name="words">The numbers.</param>
internal sealed class FreezableWords(long[] words)
{
    private const long NotFrozen = long.MaxValue;

    private long[] _before = [];

    // One bit per number: whether _before has its value. Freezes take turns with the two maps, so that the reader can clear the idle one.
    private ulong[] _saved = [];
    private ulong[] _idle = [];

    // The first number that the reader has not read.
    private long _unread = NotFrozen;

    /// <summary>The current numbers. Writing to them directly is allowed only while nothing is frozen.</summary>
    public Span<long> Current => words;

    /// <summary>A current number.</summary>
    public long this[long index]
    {
        get => words[index];
        set
        {
            if (index >= Volatile.Read(ref _unread))
                Save(index);
            Volatile.Write(ref words[index], value);
        }
    }

    /// <summary>Takes the memory that freezing needs. It is touched now, so that no page faults slow down changes later.</summary>
    public void Reserve()
    {
        if (_before.Length > 0)
            return;
        _before = GC.AllocateUninitializedArray<long>(words.Length);
        _before.AsSpan().Fill(-1);
        (_saved, _idle) = (new ulong[(words.Length / 64) + 1], new ulong[(words.Length / 64) + 1]);
    }

    /// <summary>Fixes what <see cref="ReadFrozen"/> returns. No number may change during the call.</summary>
    /// <exception cref="InvalidOperationException">The last frozen content has not been read to its end.</exception>
    public void Freeze()
    {
        if (Volatile.Read(ref _unread) != NotFrozen)
            throw new InvalidOperationException("The accounts are frozen already.");
        Reserve();
        (_saved, _idle) = (_idle, _saved);
        Volatile.Write(ref _unread, 0);
    }

    /// <summary>Reads the next frozen numbers. The last one ends the freeze.</summary>
    /// <param name="part">Receives them. Its length must be a multiple of 64, and no more may be read than there are.</param>
    /// <returns>How many were read: as many as fit or are left.</returns>
    public int ReadFrozen(Span<long> part)
    {
        int first = checked((int)_unread);
        int count = Math.Min(part.Length, words.Length - first);
        words.AsSpan(first, count).CopyTo(part);
        // A change sets its bit before it writes. So if the copy has seen a new value, the bit is visible after this.
        Interlocked.MemoryBarrier();
        for (int at = 0; at < count; at += 64)
        {
            int group = (first + at) / 64;
            for (ulong bits = Volatile.Read(ref _saved[group]); bits != 0; bits &= bits - 1)
            {
                int changed = at + BitOperations.TrailingZeroCount(bits);
                part[changed] = _before[first + changed];
            }
            _idle[group] = 0;
        }
        Volatile.Write(ref _unread, first + count == words.Length ? NotFrozen : first + count);
        return count;
    }

    private void Save(long index)
    {
        ref ulong bits = ref _saved[index / 64];
        ulong bit = 1UL << (int)(index % 64);
        if ((bits & bit) != 0)
            return;
        _before[index] = words[index];
        Volatile.Write(ref bits, bits | bit);
    }
}
