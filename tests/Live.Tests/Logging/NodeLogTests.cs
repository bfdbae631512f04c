using System.Text.Json.Nodes;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Network;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Aurigraph.Live.Tests.Logging;

public sealed class NodeLogTests : IDisposable
{
    private static readonly NodeId Self = NodeId.Validator(1);
    private static readonly NodeId Peer = NodeId.Validator(2);

    private readonly List<string> _lines = [];
    private readonly SteppedTime _time = new();
    private readonly ILoggerFactory _logs;

    public NodeLogTests() => _logs = NodeLogs.To(_lines.Add, LogLevel.Information);

    public void Dispose() => _logs.Dispose();

    [Fact]
    public void A_line_of_text_has_time_level_and_node_and_stays_one_line() =>
        Assert.Equal("2030-01-02T03:04:05.000Z warning validator-1: a {b} c", Format(LogFormat.Text, "a {b}\nc"));

    [Fact]
    public void A_line_of_JSON_keeps_quotes_and_backslashes_as_text()
    {
        JsonNode line = JsonNode.Parse(Format(LogFormat.Json, "\"C:\\data\""))!;

        Assert.Equal(
            [("time", "2030-01-02T03:04:05.000Z"), ("level", "warning"), ("node", "validator-1"), ("message", "\"C:\\data\"")],
            line.AsObject().Select(field => (field.Key, field.Value!.GetValue<string>())));
    }

    [Fact]
    public void Elections_and_snapshots_are_logged_but_not_the_work_on_each_entry()
    {
        var log = new NodeEventLog(_logs.For(Self), _time);

        log.On(new LeaderChanged(Self, new Term(2), Self));
        log.On(new LogCompacted(Self, new LogIndex(7)));
        log.On(new LogReplaced(Self, new LogIndex(9), new Term(2)));

        Assert.Equal(["validator-1: leads in term 2", "validator-1: replaces its log with a snapshot up to 2/9"], _lines);
    }

    [Fact]
    public void A_node_that_is_cut_off_repeats_itself_rarely_and_says_how_often_it_did_not()
    {
        var log = new NodeEventLog(_logs.For(Self), _time);

        for (int term = 1; term <= 100; term++)
            log.On(new ProtocolNoted(Self, $"runs for term {term}"));
        _time.Elapsed += NodeEventLog.RepeatAfter;
        log.On(new ProtocolNoted(Self, "runs for term 101"));

        Assert.Equal(["validator-1: runs for term 1", "validator-1: runs for term 101 (99 more since the last such line)"], _lines);
    }

    [Fact]
    public void The_loss_of_a_peer_and_its_return_get_one_line_each_and_lanes_get_none()
    {
        var log = new PeerLog(_logs.For(Self));
        TrafficClass[] lanes = [TrafficClass.Control, TrafficClass.Bulk];

        Array.ForEach(lanes, lane => log.On(new PeerConnected(Peer, lane, "a lane is up")));
        Array.ForEach(lanes, lane => log.On(new PeerLost(Peer, lane, "the other side closed it")));
        Array.ForEach(lanes, lane => log.On(new PeerRefused(Peer, lane, RefusalKind.Secret, "it has another secret")));
        Array.ForEach(lanes, lane => log.On(new PeerConnected(Peer, lane, "a lane is up")));

        Assert.Equal(
            [
                "validator-1: the connection to validator-2 is down: the other side closed it; reconnecting",
                "validator-1: it has another secret",
                "validator-1: the connection to validator-2 is up again",
            ],
            _lines);
    }

    private string Format(LogFormat format, string message)
    {
        using var written = new StringWriter();
        var entry = new LogEntry<string>(LogLevel.Warning, "validator-1", default, message, null, (text, _) => text);
        new LogLineFormatter(format, _time).Write(entry, null, written);
        return written.ToString().TrimEnd();
    }

    private sealed class SteppedTime : TimeProvider
    {
        public TimeSpan Elapsed { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Elapsed.Ticks;

        public override DateTimeOffset GetUtcNow() => new DateTimeOffset(2030, 1, 2, 3, 4, 5, TimeSpan.Zero) + Elapsed;
    }
}
