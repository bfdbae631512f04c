using Aurigraph.Units;

namespace Aurigraph.NetworkModels;

/// <summary>Packet loss as delay: when the sender of one TCP connection repairs its losses, as Linux does (RACK-TLP, RFC 8985).
/// <para>Packets are lost independently, and so are their copies. Any later packet that arrives reveals a loss, whichever message it
/// belongs to: the copy leaves a round trip after that packet. If the last two packets are both lost, a probe follows after two round
/// trips. A lone packet that nothing follows waits for the retransmission timeout, because its acknowledgement might only be
/// delayed. So does a lost copy, unless other packets were in flight when it left (RFC 6937).</para>
/// <para>Not modelled: the effect of losses on the sending rate, for which there is <see cref="MathisLimit"/>; bursts of losses; lost and
/// delayed acknowledgements; round-trip estimation.</para></summary>
/// <param name="model">Packet size and timers.</param>
/// <param name="generator">Supplies the random numbers: at most three exponential draws for a piece of any size, none without
/// loss.</param>
public sealed class LossRecovery(RetransmissionModel model, SeededGenerator generator)
{
    /// <summary>The lost packets whose repair a later packet can still bring forward, oldest first.</summary>
    private readonly List<LostPacket> _open = [];

    /// <summary>Sends the next piece of the stream. That can bring earlier repairs forward.</summary>
    /// <param name="start">When its first packet leaves; not before the end of the piece before.</param>
    /// <param name="end">When its last packet leaves. Its losses count from then.</param>
    /// <param name="bytes">Its size; not negative.</param>
    /// <param name="path">Loss and round trip.</param>
    /// <returns>Its repair; null if it loses nothing.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The size, the loss or the round trip is out of range.</exception>
    public Repair? Send(VirtualTime start, VirtualTime end, ByteCount bytes, LossyPath path)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bytes.Bytes, nameof(bytes));
        ArgumentOutOfRangeException.ThrowIfNegative(path.RoundTrip.Nanoseconds, nameof(path));
        if (path.Loss is not (>= 0 and < 1))
            throw new ArgumentOutOfRangeException(nameof(path), path.Loss, "The loss must be a probability of at least 0 and below 1.");
        AdvanceTo(start);
        long packets = model.PacketsFor(bytes);
        LostPacket? last = Draw(1, end, path);
        if (packets > 1 || last is null)
            Reveal(start, last is null ? packets : packets - 1);
        else if (_open is [.., { IsUnnoticed: true }] && last.Probe() is { } probe)
            Reveal(probe, 1);

        // Of the packets before the last, the nearest have too few followers to prove a loss. The unluckiest stands for each group,
        // and is taken to lie in its middle.
        long near = Math.Min(packets, LostPacket.FollowersForProof) - 1;
        Repair? repair = null;
        OpenBeforeLast(ref repair, Draw(packets - 1 - near, end, path), end, (LostPacket.FollowersForProof + packets - 1) / 2);
        OpenBeforeLast(ref repair, Draw(near, end, path), end, 1);
        if (last is not null)
        {
            // The copy of an earlier packet follows the last one, and so reveals its loss.
            if (repair is not null)
                last.Reveal(repair.At, 1);
            Open(ref repair, last);
        }
        return repair;
    }

    private LostPacket? Draw(long packets, VirtualTime sentAt, LossyPath path) =>
        packets > 0 && path.Loss > 0 && model.LossesInARow(packets, path.Loss, generator) is var losses and > 0
            ? new LostPacket(model, path, sentAt, losses)
            : null;

    private void OpenBeforeLast(ref Repair? repair, LostPacket? packet, VirtualTime end, long followers)
    {
        if (packet is null)
            return;
        packet.Reveal(end, followers);
        Open(ref repair, packet);
    }

    private void Open(ref Repair? repair, LostPacket packet)
    {
        (repair ??= new Repair()).Packets.Add(packet);
        _open.Add(packet);
    }

    private void AdvanceTo(VirtualTime time)
    {
        int kept = 0;
        for (int i = 0; i < _open.Count; i++)
        {
            if (_open[i].AdvanceTo(time))
                _open[kept++] = _open[i];
        }
        _open.RemoveRange(kept, _open.Count - kept);
    }

    private void Reveal(VirtualTime time, long packets)
    {
        foreach (LostPacket packet in _open)
            packet.Reveal(time, packets);
    }
}
