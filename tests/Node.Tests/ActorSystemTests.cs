using Akka.Actor;
using Akka.TestKit;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Batching;
using Aurigraph.Node.Dissemination;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Node.Tests;

/// <summary>Actors of business-1 in Akka's own actor system; the test actor plays the next one. They run on the thread of the test, and
/// the test moves their scheduler, so the absence of a message needs no waiting.</summary>
public sealed class ActorSystemTests() : Akka.TestKit.Xunit2.TestKit(Configuration)
{
    private const string Configuration = Stuck.AkkaSettings + """
        akka.loglevel = OFF
        akka.scheduler.implementation = "Akka.TestKit.TestScheduler, Akka.TestKit"
        akka.actor.deployment { "/node/*" { dispatcher = akka.test.calling-thread-dispatcher } }
        """;

    private readonly NodeSettings _settings = Given.Node(Given.B1);
    private readonly Kernel _kernel = new();
    private readonly RecordedProbe _probe = new();
    private readonly ControlledCompute _compute = new();

    [Fact]
    public void Requests_that_arrive_together_wait_for_their_batch_although_they_were_due_seconds_apart()
    {
        var scheduler = (TestScheduler)Sys.Scheduler;
        var late = new TransactionGroup([0, 2_000_000_000]) { GatheredFor = Duration.FromMilliseconds(1) };
        Start(() => new BatchingActor(_settings, Ports(), TestActor), "batching").Tell(late);

        scheduler.Advance(TimeSpan.FromMilliseconds(18));
        Assert.False(HasMessages);
        scheduler.Advance(TimeSpan.FromMilliseconds(1));
        Assert.Equal(2, ExpectMsg<OriginBatch>().Count);
    }

    [Fact]
    public void Admission_passes_on_what_fits_the_mempool_and_more_once_a_batch_is_final()
    {
        IActorRef admission = Admission(_settings.Origin with { MempoolTransactions = 10 });
        admission.Tell(new Submission(Given.Transactions(15)));
        Assert.Equal(10, ExpectMsg<TransactionGroup>().Count);
        admission.Tell(new Submission(Given.Transactions(15)));
        Assert.False(HasMessages);

        admission.Tell(new BatchSettled(4, 4 * Given.TransactionBytes));
        admission.Tell(new Submission(Given.Transactions(15)));
        Assert.Equal(4, ExpectMsg<TransactionGroup>().Count);
    }

    [Fact]
    public void Groups_pass_the_serial_section_one_at_a_time_in_the_order_of_their_arrival()
    {
        _compute.Holding.Add(ComputeKind.SerialSection);
        IActorRef admission = Admission(_settings.Origin with { HasSerialSection = true });
        for (int count = 1; count <= 3; count++)
            admission.Tell(new Submission(Given.Transactions(count)));

        for (int count = 1; count <= 3; count++)
        {
            Assert.False(HasMessages);
            Assert.Equal(count, _compute.Jobs.Count);
            _compute.Complete(ComputeKind.SerialSection);
            Assert.Equal(count, ExpectMsg<TransactionGroup>().Count);
        }
    }

    [Fact]
    public void A_full_batch_leaves_at_once_and_the_rest_when_it_is_old_enough()
    {
        var scheduler = (TestScheduler)Sys.Scheduler;
        Start(() => new BatchingActor(_settings, Ports(), TestActor), "batching").Tell(Given.Transactions(13));
        Assert.Equal(10, ExpectMsg<OriginBatch>().Count);

        scheduler.Advance(TimeSpan.FromMilliseconds(19));
        Assert.False(HasMessages);
        scheduler.Advance(TimeSpan.FromMilliseconds(1));
        Assert.Equal(3, ExpectMsg<OriginBatch>().Count);
    }

    [Fact]
    public void A_broken_invariant_in_one_actor_stops_all_actors_of_the_node()
    {
        NodePorts ports = Ports();
        var link = new NodeLink(_settings, ports.Network);
        Start(() => new NodeActor(_settings, ports, link, peers: null), "node");
        IActorRef[] actors = [link.Admission, link.Batching, link.Origin, link.StreamSubscriber];
        foreach (IActorRef actor in actors)
            Watch(actor);

        link.Admission.Tell(new BatchSettled(1, Given.TransactionBytes)); // The mempool is empty.

        Assert.Equal(actors.Order(), ReceiveN(actors.Length).Cast<Terminated>().Select(t => t.ActorRef).Order());
        Assert.IsType<InvariantException>(Assert.Single(_probe.Failures).Cause);
    }

    private TestActorRef<AdmissionActor> Admission(OriginSettings origin)
    {
        var room = new AdmissionRoom(_settings.Self, origin, new CountedMemory());
        return Start(() => new AdmissionActor(_settings with { Origin = origin }, Ports(), room, TestActor), "admission");
    }

    private TestActorRef<TActor> Start<TActor>(Func<TActor> create, string name)
        where TActor : ActorBase => ActorOfAsTestActorRef<TActor>(Actors.Of(create), name);

    private NodePorts Ports() => new()
    {
        Network = new RecordedNetwork(Given.B1, _kernel),
        Log = new InMemoryLogStore(_kernel),
        State = new InMemoryStateStore(),
        Archive = new CountedArchive(),
        Compute = _compute,
        Memory = new CountedMemory(),
        Clock = new KernelClock(_kernel),
        Generator = new SeededGenerator(7),
        Probe = _probe,
    };
}
