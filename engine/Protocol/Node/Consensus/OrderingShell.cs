using Akka.Actor;
using Aurigraph.Node.Events;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Ordering.Members;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Connects the ordering rules of a validator to the outside. Passes them messages, and carries out what they decide: sends
/// messages, uses disk and CPU, and sets timers. Their results come back on the validator's actor.</summary>
/// <remarks>A message and a read bring a reference to the bytes of their body, which is returned once the rules have seen it. Work on
/// another thread takes a reference of its own, because the rules may drop the body meanwhile.</remarks>
internal sealed class OrderingShell
{
    private readonly NodeSettings _settings;
    private readonly NodePorts _ports;
    private readonly NodeLink _link;
    private readonly IOrderingCore _core;
    private readonly BatchOrdering _ordering;
    private readonly MembershipPlanner _members;
    private readonly RecentBodies _recent;
    private readonly IActorRef _self;
    private readonly ActorTimer[] _timers;
    private readonly PullAnswers _answers;
    private DiskGeneration _life;
    private int _bodyWrites;

    public OrderingShell(
        NodeSettings settings, NodePorts ports, NodeLink link, IOrderingCore core, BatchOrdering ordering, MembershipPlanner members,
        RecentBodies recent, IActorContext context)
    {
        (_settings, _ports, _link, _core, _ordering, _members) = (settings, ports, link, core, ordering, members);
        _life = settings.DiskGeneration;
        (_recent, _self) = (recent, context.Self);
        _answers = new PullAnswers(settings, link, context, (asker, reference) => ordering.BodiesRequested(asker, [reference]));
        _timers = [.. Enum.GetValues<OrderingTimer>().Select(t => new ActorTimer(context, () => TimerElapsed(t)))];
    }

    private VirtualTime Now => _ports.Clock.Now;

    private bool IsBulky => _settings.Replica.Dissemination == DisseminationMode.Leader;

    /// <summary>Passes on a message. Returns false if it is not for these rules.</summary>
    public bool Receive(NodeId from, NetworkMessage message)
    {
        switch (message)
        {
            case BodyPush push:
                _ordering.BodyReceived(push.Body, push.Pulled, Now);
                push.Body.Return();
                return true;
            case BodySkipped skipped:
                _ordering.BodySkipped(skipped.Id, Now);
                return true;
            case BodyPull pull:
                _answers.Request(from, pull.References);
                return true;
            case Proposal proposal:
                _ordering.ProposalReceived(from, proposal.References, proposal.Body, Now);
                proposal.Body?.Return();
                return true;
            case DiskGenerationNotice notice:
                _members.Announced(from, notice.DiskGeneration, notice.IsFounded, Now);
                return true;
            default:
                return false;
        }
    }

    /// <summary>The connection to a peer has room again.</summary>
    public void OnDrained(NodeId peer) => _answers.OnDrained(peer);

    /// <summary>Carries out an output.</summary>
    public void Execute(OrderingOutput output)
    {
        switch (output)
        {
            case CheckDigest check:
                Check(check);
                break;
            case CheckSignatures check:
                CheckSignaturesOf(check.Held);
                break;
            case StoreBody store:
                _core.OtherWritesInProgress(++_bodyWrites);
                _ports.Log.AppendBody(store.Held.Body.Shared(), _self, output);
                break;
            case DropBody drop:
                _ports.Log.DropBody(drop.Id);
                break;
            case FetchBody fetch:
                Fetch(fetch.Reference);
                break;
            case SendStoredBody send when _recent.Find(send.Reference.Id) is { } recent:
                _answers.Expect(send.To, send.Reference)(recent.Shared());
                break;
            case SendStoredBody send:
                Read(send.Reference, _answers.Expect(send.To, send.Reference));
                break;
            case SendBody send:
                _answers.Expect(send.To, send.Body.Reference)(send.Body.Shared());
                break;
            case AskOwnOrigin ask:
                _link.Origin.Tell(new Received(ask.Asker, new BodyPull(ask.References)));
                break;
            case InFlightLimitChanged limit:
                _ports.Probe.On(new WindowBlocked(_settings.Self, limit.IsReached));
                break;
            case ReportMembership report:
                _ports.Probe.On(new MembershipStatusChanged(_settings.Self, report.Status));
                break;
            case RenewDiskGeneration renew:
                Renew(renew.Lost);
                break;
            case SetTimer set:
                _timers[(int)set.Timer].Set(set.Wait);
                break;
            default:
                (NodeId to, NetworkMessage message) = MessageOf(output);
                _link.Send(to, message, message is Proposal && IsBulky ? TrafficClass.Bulk : TrafficClass.Control);
                break;
        }
    }

    /// <summary>Continues after the check of a body without content, which cannot fail. The output serves as its own completion.</summary>
    public void Complete(CheckDigest check) => _ordering.BodyChecked(check.Held, isValid: true, Now);

    /// <summary>Continues after a body became durable. The output serves as its own completion.</summary>
    public void Complete(StoreBody store)
    {
        _core.OtherWritesInProgress(--_bodyWrites);
        store.Held.Body.Return();
        _ordering.BodyStored(store.Held, Now);
    }

    private (NodeId To, NetworkMessage Message) MessageOf(OrderingOutput output) => output switch
    {
        PullBodies pull => (pull.From, new BodyPull(pull.References)),
        CreditOrigin credit => (credit.Last.Origin, new BodyCredit(credit.Last.Incarnation, credit.Last.Sequence)),
        ForwardProposal forward => (forward.Leader, new Proposal(forward.References, null)),
        RejectProposal reject => (reject.First.Origin, new ProposalRejected(reject.First, reject.Reason, _core.Leader, _core.Term)),
        ConfirmFinal confirm => (confirm.Id.Origin, new FinalNotice(confirm.Id, new FinalityStamp(Now, Now))),
        AnnounceDiskGeneration announce => (announce.To, new DiskGenerationNotice(_core.DiskGeneration, isFounded: true, answered: 0)),
        SendFounders send => (send.To, new FoundingNotice(_core.DiskGeneration, _life.Founders!)),
        _ => throw new InvariantException(_settings.Self, $"nothing carries out {output}"),
    };

    private void Check(CheckDigest check)
    {
        HeldBody held = check.Held;
        // Simulated nodes share the objects of their bodies, so only one with content can tell whether this node has hashed it.
        bool isHashed = held.Body is { IsTrusted: true, IsMaterialised: true };
        var job = new ComputeJob(ComputeKind.CheckDigest, held.Reference.Count, isHashed ? 0 : held.Reference.Bytes, 1);
        if (_ports.Compute.IsShort(job.Kind, job.Items, job.Bytes))
        {
            _ports.Compute.Charge(job);
            _ordering.BodyChecked(held, held.Body.IsIntact, held.Arrived);
        }
        else if (held.Body.IsMaterialised)
        {
            Hash(held, job);
        }
        else
        {
            _ports.Compute.Run(job, _self, check);
        }
    }

    private void Hash(HeldBody held, ComputeJob job)
    {
        bool isValid = true;
        BatchBody body = held.Body.Shared();
        _ports.Compute.Run(
            job with { Work = (_, _) => isValid = body.MatchesDigest }, _self, new Continuation(() => EndCheck(held, isValid)));
    }

    private void CheckSignaturesOf(HeldBody held)
    {
        (BatchReference batch, OriginSettings origin) = (held.Reference, _settings.Origin);
        BatchBody body = held.Body.Shared();
        SignatureCheck? check = held.Body.IsMaterialised && _ports.Signatures is { } verifier
            ? new SignatureCheck(verifier, (int)origin.TransactionBytes)
            : null;
        SignatureCheck.Verdicts? verdicts = check?.Add(body.Payload.Content, batch.Count);
        bool inGroups = origin.GainsFromSignatureGroups;
        int threads = inGroups ? SignatureGroups.ThreadsFor(batch.Count, origin.VerifyParallelism) : origin.VerifyParallelism;
        _ports.Compute.Run(
            new ComputeJob(ComputeKind.VerifySignatures, batch.Count, batch.Bytes, threads, check is null ? null : check.Run)
            {
                ChecksInGroups = inGroups,
            },
            _self, new Continuation(() => EndCheck(held, verdicts?.AllValid ?? true)));
    }

    private void EndCheck(HeldBody held, bool isValid)
    {
        held.Body.Return();
        _ordering.BodyChecked(held, isValid, Now);
    }

    private void Fetch(BatchReference reference) => Read(reference, body =>
    {
        _ordering.BodyFetched(reference, body, Now);
        body?.Return();
    });

    /// <summary>Reads a body from disk. The result is null if the body was compacted.</summary>
    private void Read(BatchReference reference, Action<BatchBody?> next) =>
        _ports.Log.ReadBodies([reference], _self, bodies => new Continuation(() => next(bodies.Count > 0 ? bodies[0] : null)));

    private void Renew(LogIndex lost)
    {
        DiskGeneration next = _life with { Number = _ports.Generator.Derive("life", lost.Value).NextInt64(long.MaxValue - 1) + 1 };
        _ports.Log.SaveDiskGeneration(next, _self, new Continuation(() =>
        {
            _life = next;
            _members.DiskGenerationStored(next.Number);
            _ports.Probe.On(new DiskGenerationBegan(_settings.Self, next.Number));
            _members.Announce();
        }));
    }

    private void TimerElapsed(OrderingTimer timer)
    {
        if (timer is OrderingTimer.Pulls or OrderingTimer.Credits)
            _ordering.TimerElapsed(timer, Now);
        else
            _members.TimerElapsed(timer, Now);
    }
}
