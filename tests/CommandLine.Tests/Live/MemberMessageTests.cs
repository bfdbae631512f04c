using System.Net;
using System.Threading.Channels;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Aurigraph.Experiment;
using Aurigraph.Live.Membership;
using Aurigraph.Live.Nodes;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A member with the product's settings, and a peer with the defaults of Akka, as releases up to 0.3.0 have them.</summary>
public sealed class MemberMessageTests
{
    private const string OnLoopback = Stuck.AkkaSettings + """
        akka {
          loglevel = OFF
          stdout-loglevel = OFF
          actor.provider = cluster
          cluster.seed-nodes = []
          coordinated-shutdown.run-by-actor-system-terminate = off
          remote.retry-gate-closed-for = 100ms
          remote.dot-netty.tcp { hostname = "127.0.0.1", public-hostname = "127.0.0.1", port = 0 }
        }
        """;

    [Theory]
    [InlineData("node")]
    [InlineData("worker")]
    [InlineData("host")]
    public async Task A_member_lets_a_peer_join_and_reads_its_texts_but_no_other_types(string kind)
    {
        using var expiry = new CancellationTokenSource(Stuck.After);
        using var member = ActorSystem.Create("members", ConfigurationFactory.ParseString(OnLoopback).WithFallback(SettingsOf(kind)));
        using var peer = ActorSystem.Create("members", OnLoopback);
        var received = Channel.CreateUnbounded<object>();
        member.ActorOf(Props.Create(() => new Inbox(received.Writer)), "inbox");
        Address address = Cluster.Get(member).SelfAddress;
        await Cluster.Get(member).JoinAsync(address, expiry.Token);
        Cluster.Get(peer).Join(address);
        ActorSelection selection = peer.ActorSelection(new RootActorPath(address) / "user" / "inbox");
        IActorRef inbox = await selection.ResolveOne(Stuck.After, expiry.Token);
        using var pause = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (Cluster.Get(peer).State.Members.Count < 2)
            await pause.WaitForNextTickAsync(expiry.Token);

        foreach (object other in (object[])[new Note("a type"), new Status.Failure(new IOException("an exception")), PoisonPill.Instance])
        {
            inbox.Tell(other);
            selection.Tell(other);
        }
        inbox.Tell("a text");
        Assert.Equal("a text", await received.Reader.ReadAsync(expiry.Token));

        // A system message ends the connection, and what follows it is lost until there is a new one.
        ((IInternalActorRef)inbox).Stop();
        while (received.Reader.Count == 0 && await pause.WaitForNextTickAsync(expiry.Token))
            inbox.Tell("the actor lives");
    }

    private static Config SettingsOf(string kind)
    {
        if (kind != "node")
            return MemberConfiguration.Of(
                new IPEndPoint(IPAddress.Loopback, 0), kind == "host" ? MemberRole.Host : MemberRole.Jobs, isCoordinator: true, isSecure: false);
        ExperimentDefinition experiment = ScenarioReader.Read("option-a", []).Experiment!;
        var options = new NodeHostOptions
        {
            Experiment = experiment,
            Digest = default,
            Nodes = [NodeId.Validator(1)],
            DataFolder = _ => "",
            Version = "0",
        };
        return ClusterConfiguration.Of(options, options.Nodes, new AddressBook(experiment), isSecure: false);
    }

    private sealed record Note(string Text);

    private sealed class Inbox(ChannelWriter<object> received) : UntypedActor
    {
        protected override void OnReceive(object message) => received.TryWrite(message);
    }
}
