using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The messages of a connection, numbered from 0 over its life, in a ring buffer that grows with the number of messages in
/// transit. A number identifies the slot, so events carry only numbers, and messages need no allocation.</summary>
/// <remarks>A struct, so that it lies inside its connection. Never copy it.</remarks>
internal struct MessageQueue()
{
    private MessageSlot[] _slots = new MessageSlot[1];

    /// <summary>The number of the oldest message that is still needed.</summary>
    internal long Head { get; private set; }

    /// <summary>The number of the next message.</summary>
    internal long Tail { get; private set; }

    /// <summary>The position after the last byte of the newest message.</summary>
    internal long End { get; private set; }

    /// <summary>The number of messages that are neither delivered nor lost.</summary>
    internal long Count { get; private set; }

    /// <summary>The bytes of these messages on the wire.</summary>
    internal long Bytes { get; private set; }

    /// <summary>The slot of a message from <see cref="Head"/> up to <see cref="Tail"/>, exclusive. The reference is valid until the next
    /// <see cref="Append"/>.</summary>
    internal readonly ref MessageSlot this[long number] => ref _slots[number & (_slots.Length - 1)];

    /// <summary>Appends a message.</summary>
    /// <param name="message">The message.</param>
    /// <param name="size">Bytes on the wire.</param>
    /// <param name="compressedFrom">Bytes before compression; 0 when the message is not compressed.</param>
    /// <param name="isHeld">Whether the message occupies the sender's memory.</param>
    internal void Append(NetworkMessage message, long size, long compressedFrom, bool isHeld)
    {
        if (Tail - Head == _slots.Length)
            Grow();
        End += size;
        Count++;
        Bytes += size;
        this[Tail++] = new MessageSlot
        {
            Message = message,
            Size = size,
            CompressedFrom = compressedFrom,
            End = End,
            SentAt = VirtualTime.Never,
            IsHeld = isHeld,
        };
    }

    /// <summary>Removes the oldest message, which was delivered, and the lost ones that follow it.</summary>
    internal void Retire()
    {
        Settle(ref this[Head]);
        Head++;
        RetireLost();
    }

    /// <summary>Marks a message as lost. It keeps its slot until all older messages are gone.</summary>
    internal void Lose(ref MessageSlot slot)
    {
        slot.IsLost = true;
        Settle(ref slot);
    }

    /// <summary>Removes the oldest messages as long as they are lost.</summary>
    internal void RetireLost()
    {
        while (Head < Tail && this[Head].IsLost)
            Head++;
    }

    private void Settle(ref MessageSlot slot)
    {
        slot.Message = null;
        Count--;
        Bytes -= slot.Size;
    }

    private void Grow()
    {
        var larger = new MessageSlot[_slots.Length * 2];
        for (long number = Head; number < Tail; number++)
            larger[number & (larger.Length - 1)] = this[number];
        _slots = larger;
    }
}
