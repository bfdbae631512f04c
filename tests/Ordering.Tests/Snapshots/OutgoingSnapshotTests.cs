using Aurigraph.Ordering.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Tests.Snapshots;

public sealed class OutgoingSnapshotTests
{
    private const long Total = 1_500_000;
    private readonly OutgoingSnapshot _snapshot = new(Total, rate: 1_000_000);
    private VirtualTime _now = new(1_000_000);

    [Fact]
    public void Parts_are_sent_no_faster_than_the_rate()
    {
        SnapshotPart first = Send();
        Assert.Null(_snapshot.Next(_now));
        _now += _snapshot.Wait(_now);
        SnapshotPart second = Send();
        Assert.Equal((0L, first.Length), (first.Offset, second.Offset));
        Assert.Equal(first.Length / 1_000_000.0, _snapshot.Wait(_now).Seconds, 6);
    }

    [Fact]
    public void The_unconfirmed_bytes_are_limited()
    {
        long sent = 0;
        for (int i = 0; i < 20; i++)
        {
            if (_snapshot.Next(_now) is { } part)
            {
                sent += part.Length;
                _snapshot.Sent(part, _now);
            }
            _now += Duration.FromMilliseconds(300);
        }
        Assert.InRange(sent, 500_000, 1_300_000);
        _snapshot.Arrived(sent, _now);
        Assert.NotNull(_snapshot.Next(_now));
    }

    [Fact]
    public void The_window_grows_by_what_is_confirmed_and_begins_again_after_a_time_out()
    {
        const long WindowMax = 16 * SnapshotPart.BytesMax;
        var snapshot = new OutgoingSnapshot(total: 1L << 40, rate: 1L << 50);
        long SendAll()
        {
            long sent = 0;
            for (; snapshot.Next(_now += Duration.FromMilliseconds(1), WindowMax) is { } part; sent += part.Length)
                snapshot.Sent(part, _now);
            return sent / SnapshotPart.BytesMax;
        }

        List<long> rounds = [];
        while (rounds.Count < 4)
        {
            rounds.Add(SendAll());
            snapshot.Arrived(rounds.Sum() * SnapshotPart.BytesMax, _now);
        }
        SendAll();
        snapshot.Check(_now += Duration.FromSeconds(1));

        Assert.Equal([4, 8, 16, 16], rounds);
        Assert.Equal(4, SendAll());
    }

    [Fact]
    public void A_late_timer_does_not_lower_the_rate()
    {
        Send();
        _now += _snapshot.Wait(_now) + Duration.FromMilliseconds(20);
        Send();

        Assert.Equal(0.236, _snapshot.Wait(_now).Seconds, 6);
    }

    [Fact]
    public void After_a_loss_sending_resumes_after_the_last_received_byte()
    {
        SnapshotPart first = Send();
        _snapshot.Arrived(first.Length, _now);
        _now += Duration.FromSeconds(1);
        Send();
        _now += Duration.FromSeconds(1);
        _snapshot.Check(_now);
        Assert.Equal(first.Length, Send().Offset);
    }

    [Fact]
    public void A_snapshot_is_abandoned_when_nothing_arrives_any_more()
    {
        for (int i = 0; i < 40 && !_snapshot.HasFailed; i++)
        {
            if (_snapshot.Next(_now) is { } part)
                _snapshot.Sent(part, _now);
            _now += Duration.FromSeconds(1);
            _snapshot.Check(_now);
        }
        Assert.True(_snapshot.HasFailed);
    }

    [Theory]
    [InlineData(50, false)]
    [InlineData(70, true)]
    public void A_receiver_that_answers_without_progress_is_given_half_a_minute(int halfSeconds, bool fails)
    {
        Send();
        for (int i = 0; i < halfSeconds; i++)
        {
            _now += Duration.FromMilliseconds(500);
            _snapshot.Check(_now);
            _snapshot.Arrived(0, _now);
        }
        Assert.Equal(fails, _snapshot.HasFailed);
    }

    [Fact]
    public void While_a_part_is_read_from_disk_no_other_is_sent()
    {
        SnapshotPart part = _snapshot.Next(_now)!.Value;
        _snapshot.Reading(part);
        Assert.Null(_snapshot.Next(_now));
        Assert.False(_snapshot.WasRead(part with { Offset = part.Offset + 1 }));
        Assert.True(_snapshot.WasRead(part));
        Assert.Equal(part, _snapshot.Next(_now));
    }

    [Fact]
    public void A_snapshot_is_complete_when_everything_has_arrived()
    {
        long received = 0;
        while (!_snapshot.IsDone)
        {
            if (_snapshot.Next(_now) is { } part)
            {
                Assert.Equal(received, part.Offset);
                received += part.Length;
                _snapshot.Sent(part, _now);
                _snapshot.Arrived(received, _now);
            }
            _now += Duration.FromMilliseconds(100);
        }
        Assert.Equal(Total, _snapshot.Received);
        Assert.Null(_snapshot.Next(_now));
    }

    private SnapshotPart Send()
    {
        SnapshotPart part = _snapshot.Next(_now)!.Value;
        _snapshot.Sent(part, _now);
        return part;
    }
}
