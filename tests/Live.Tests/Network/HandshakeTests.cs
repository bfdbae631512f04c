using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Network;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

public sealed class HandshakeTests
{
    private static readonly byte[] OtherDigest = [0xCD, 0x34, .. new byte[30]];

    public static TheoryData<RefusalKind, string> Differences => new()
    {
        { RefusalKind.Scenario,
            "validator-2 at {0} runs another scenario (digest 00000000.. here, cd340000.. there): "
                + "start both with the same file and slowdown" },
        { RefusalKind.Cluster,
            "validator-2 at {0} belongs to another cluster ('test' here, 'prod' there): correct the address or the name of the cluster" },
        { RefusalKind.WrongNode, "validator-2 at {0} is validator-3: correct the address of validator-2" },
        { RefusalKind.TooMany, "validator-2 at {0} has no room for more connections: close some, or raise its limit" },
    };

    [Theory]
    [MemberData(nameof(Differences))]
    public async Task A_mismatched_peer_is_rejected_with_the_difference_logged_once_and_retried(RefusalKind kind, string text)
    {
        await using var pair = new Pair(null, o => Differing(o, kind));
        if (kind == RefusalKind.TooMany)
        {
            pair.Send(0);
            await Wait.UntilAsync(() => pair.InboxB.Count == 1, "the only connection is taken");
        }
        pair.Send(1, TrafficClass.Bulk);
        await Wait.UntilAsync(() => Counts(pair.NetworkA).Sum(l => l.FailedAttempts) >= 3, "the connection is retried");
        PeerRefused refused = Assert.Single(pair.Events.OfType<PeerRefused>());
        Assert.Equal((Pair.B, kind, string.Format(null, text, pair.NetworkB.EndPoint)), (refused.Peer, refused.Kind, refused.Text));
        await Wait.UntilAsync(() => pair.NetworkB.Counts.Refusals.GetValueOrDefault(kind) >= 2, "each attempt is counted");
        await Wait.UntilAsync(() => pair.Events.OfType<ConnectionRefused>().Any(e => e.Kind == kind), "the listener logs it");
        Assert.Empty(pair.InboxB.Numbers(TrafficClass.Bulk));
    }

    [Theory]
    [InlineData(0, RefusalKind.None)]
    [InlineData(1, RefusalKind.Version)]
    public async Task A_newer_peer_is_accepted_if_it_still_speaks_a_version_of_this_release(int gap, RefusalKind outcome)
    {
        await using var pair = new Pair();
        ushort oldest = (ushort)(Handshake.Version + gap);
        Greeting greeting = RawSocket.Greeting(pair.OptionsA, Pair.B) with { Oldest = oldest, Version = 99, Release = "9.0.0" };
        using (Socket socket = RawSocket.Connect(pair.NetworkB))
        {
            GreetingAnswer answer = await RawSocket.GreetAsync(socket, greeting);
            Assert.Equal((outcome, Handshake.Version), (answer.Outcome, answer.Version));
        }
        if (outcome == RefusalKind.None)
            return;
        await Wait.UntilAsync(() => pair.Events.OfType<ConnectionRefused>().Any(), "it is logged");
        Assert.EndsWith($"{oldest} to 99 there): run this side with a release that speaks version {oldest}, and without a lower "
            + $"`live.protocolVersion`; the release is {ProgramRelease.Text} here, 9.0.0 there",
            pair.Events.OfType<ConnectionRefused>().First().Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_peer_of_another_release_is_accepted_and_learns_this_release()
    {
        await using var pair = new Pair();
        using Socket socket = RawSocket.Connect(pair.NetworkB);

        GreetingAnswer answer = await RawSocket.GreetAsync(socket, RawSocket.Greeting(pair.OptionsA, Pair.B) with { Release = "9.0.0" });

        Assert.Equal((RefusalKind.None, ProgramRelease.Text), (answer.Outcome, answer.Release));
    }

    [Fact]
    public async Task The_refusal_of_a_peer_of_another_release_names_both_releases()
    {
        await using var pair = new Pair();
        Greeting greeting = RawSocket.Greeting(pair.OptionsA, Pair.B) with { Digest = OtherDigest, Release = "9.0.0\n (11111111)" };
        using (Socket socket = RawSocket.Connect(pair.NetworkB))
            await RawSocket.GreetAsync(socket, greeting);

        await Wait.UntilAsync(() => pair.Events.OfType<ConnectionRefused>().Any(), "it is logged");
        Assert.Contains($"; the release is {ProgramRelease.Text} here, 9.0.0 (11111111) there",
            pair.Events.OfType<ConnectionRefused>().First().Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_greeting_and_an_answer_that_end_before_the_release_are_read()
    {
        Greeting greeting = RawSocket.Greeting(Pair.Options(Pair.A), Pair.B) with { Release = "" };
        var answer = new GreetingAnswer(Handshake.Version, RefusalKind.None, Pair.B, 1, 1, OtherDigest, "test", "text") { Release = "" };

        Greeting read = Handshake.ReadGreeting(Handshake.Write(greeting).AsSpan(Handshake.HeaderSize..^1));
        GreetingAnswer answered = Handshake.ReadAnswer(Handshake.Write(answer).AsSpan(Handshake.HeaderSize..^2));

        Assert.Equal(greeting.Challenge.ToArray(), read.Challenge.ToArray());
        Assert.Equal(("", "text", ""), (read.Release, answered.Text, answered.Release));
    }

    [Fact]
    public void An_answer_has_the_flag_without_which_the_previous_release_sends_no_queries()
    {
        byte[] answer = Handshake.Write(new GreetingAnswer(Handshake.Version, RefusalKind.None, Pair.B, 1, 1, OtherDigest, "test", ""));

        Assert.Equal(1, answer[^1]);
    }

    [Fact]
    public async Task A_silent_connection_is_closed_after_the_timeout()
    {
        var clock = new ManualClock();
        await using var pair = new Pair(o => o with { Time = clock });
        using Socket socket = RawSocket.Connect(pair.NetworkB);
        await socket.SendAsync(new byte[] { 0x41, 0x55 });
        await Wait.UntilAsync(() => clock.HasTimerIn(pair.OptionsB.HandshakeTimeout), "the listener waits for the greeting");
        clock.Advance(pair.OptionsB.HandshakeTimeout);
        Assert.True(await RawSocket.EndsAsync(socket));
        await Wait.UntilAsync(() => pair.NetworkB.Counts is { UnknownConnections: 0 } counts &&
            counts.Refusals.ContainsKey(RefusalKind.Silence), "it is counted");
    }

    [Fact]
    public async Task A_listener_that_does_not_answer_is_given_up_after_the_timeout()
    {
        using var mute = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        mute.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        mute.Listen();
        await using var pair = new Pair(o => o with { HandshakeTimeout = TimeSpan.FromMilliseconds(100) });
        pair.NetworkA.SetAddress(Pair.B, mute.LocalEndPoint!);
        pair.Send(1);
        await Wait.UntilAsync(() => pair.Events.OfType<PeerRefused>().Any(), "it is logged");
        Assert.Equal($"validator-2 at {mute.LocalEndPoint} did not answer within 0.1 s; expected a node that listens there",
            pair.Events.OfType<PeerRefused>().First().Text);
    }

    [Fact]
    public async Task Garbage_is_counted_and_harmless()
    {
        await using var pair = new Pair();
        using Socket socket = RawSocket.Connect(pair.NetworkB);
        await socket.SendAsync("GET / HTTP/1.1\r\n\r\n"u8.ToArray());
        Assert.True(await RawSocket.EndsAsync(socket));
        await Wait.UntilAsync(() => pair.NetworkB.Counts.Refusals.GetValueOrDefault(RefusalKind.Garbage) == 1, "it is counted");
        pair.Send(1);
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "peers are still served");
    }

    [Fact]
    public async Task The_oldest_unidentified_connections_make_room_for_new_ones()
    {
        await using var pair = new Pair(o => o with { UnidentifiedConnectionsMax = 100 });
        await pair.ConnectedAsync();
        Socket[] sockets = [.. Enumerable.Range(0, 400).Select(_ => RawSocket.Connect(pair.NetworkB))];
        await Wait.UntilAsync(() => pair.NetworkB.Counts.Refusals.GetValueOrDefault(RefusalKind.Evicted) == 300,
            "the first 300 connections are closed");
        Assert.Equal(100, pair.NetworkB.Counts.UnknownConnections);
        pair.Send(1, TrafficClass.Bulk);
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "peers are still served");
        foreach (Socket socket in sockets)
            socket.Dispose();
        await Wait.UntilAsync(() => pair.NetworkB.Counts.UnknownConnections == 0, "the other connections are closed too");
    }

    [Fact]
    public void A_port_in_use_is_reported_with_a_remedy()
    {
        using var taken = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        taken.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        taken.Listen();
        var endPoint = (IPEndPoint)taken.LocalEndPoint!;
        var network = new SocketNetwork(Pair.Options(Pair.A) with { Listen = endPoint }, new Inbox());
        ListenException refused = Assert.Throws<ListenException>(network.Start);
        Assert.Equal(
            $"Cannot listen on 127.0.0.1:{endPoint.Port}: another process uses port {endPoint.Port} of 127.0.0.1; "
            + "stop it, or give this node another port in `live`. If that is another node, see docs/operating/upgrades.md#grow.",
            refused.Message);
    }

    private static SocketNetworkOptions Differing(SocketNetworkOptions options, RefusalKind kind) => kind switch
    {
        RefusalKind.Scenario => options with { ScenarioDigest = OtherDigest },
        RefusalKind.Cluster => options with { Cluster = "prod" },
        RefusalKind.WrongNode => options with { Self = NodeId.Validator(3) },
        _ => options with { IdentifiedConnectionsMax = 1 },
    };

    private static IReadOnlyList<LaneCounts> Counts(SocketNetwork network) => network.Counts.Lanes;
}
