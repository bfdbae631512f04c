using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Tests.Harness;

/// <summary>Three validators and two origins without actors. A schedule decides which message arrives, is lost or arrives twice, which disk
/// answers, and when time passes.</summary>
internal sealed class Cluster
{
    private const long BodyBytes = 1000;
    private static readonly NodeId[] Validators = [Given.V1, Given.V2, Given.V3];
    private static readonly NodeId[] Origins = [Given.B1, Given.B2];

    private readonly OrderingSettings _settings;
    private readonly SortedDictionary<NodeId, Member> _members = [];
    private readonly List<(NodeId From, NodeId To, object Message)> _network = [];
    private readonly Dictionary<NodeId, long> _created = Origins.ToDictionary(o => o, _ => 0L);
    private readonly Dictionary<(NodeId Origin, NodeId Validator), long> _credited = [];

    // Up to which batch each origin used the credit of each validator.
    private readonly Dictionary<(NodeId Origin, NodeId Validator), List<long>> _pushed = [];

    /// <summary>Creates the cluster and lets it elect a leader.</summary>
    public Cluster(DisseminationMode dissemination, int maxInFlight, bool defers = false)
    {
        _settings = Given.Settings(default, Validators) with
        {
            Dissemination = dissemination,
            MaxInFlight = maxInFlight,
            SmallBody = new ByteCount(defers ? BodyBytes : 0),
            CarriedBytes = new ByteCount(2 * BodyBytes),
        };
        foreach (NodeId self in Validators)
            _members[self] = new Member(_settings with { Self = self }, (to, message) => _network.Add((self, to, message)));
        Calm(milliseconds: 1000);
        Assert.Contains(_members.Values, m => m.Leads);
    }

    /// <summary>Does one step of a schedule.</summary>
    /// <param name="what">The kind of step, from 0 to 99.</param>
    /// <param name="choice">Which message, node or time.</param>
    public void Step(int what, int choice)
    {
        Member member = _members[Validators[choice % 3]];
        if (what < 45)
            Deliver(choice, isKept: what < 3, isLost: what is >= 3 and < 6);
        else if (what < 80 && member.DueCount > 0)
            member.Answer(choice / 3 % member.DueCount);
        else if (what < 90)
            Create(Origins[choice % 2]);
        else if (what < 95)
            Propose(Origins[choice % 2], Validators[choice / 2 % 3]);
        else
            Pass(1 + (choice % 60));
        CheckInvariants();
    }

    /// <summary>Lets everything arrive in order and all disks answer, while origins propose again what is not final.</summary>
    public void Calm(int milliseconds)
    {
        for (int time = 0; time < milliseconds; time += 10)
        {
            if (time % 200 == 0)
            {
                foreach (NodeId origin in Origins)
                    Propose(origin, Validators.FirstOrDefault(v => _members[v].Leads, Given.V1));
            }
            for (int round = 0; round < 100 && (_network.Count > 0 || _members.Values.Any(m => m.DueCount > 0)); round++)
            {
                for (int count = _network.Count; count > 0; count--)
                    Deliver(0, isKept: false, isLost: false);
                foreach (Member member in _members.Values)
                {
                    for (int count = member.DueCount; count > 0 && member.DueCount > 0; count--)
                        member.Answer(0);
                }
            }
            Pass(10);
            CheckInvariants();
        }
    }

    /// <summary>Lets the cluster run undisturbed until every validator has applied every batch and holds no bodies any more.</summary>
    public void Complete()
    {
        for (int seconds = 0; !IsComplete; seconds++)
        {
            if (seconds == 100)
                Assert.Fail($"Some of {_created[Given.B1]} and {_created[Given.B2]} batches are not applied after {seconds} s:\n{this}");
            Calm(milliseconds: 1000);
        }
    }

    /// <summary>The most bodies that the log of a validator holds in memory.</summary>
    public int CarriedMax => _members.Values.Max(m => m.Log.Count(e => e.Payload is BatchPayload { Body: not null }));

    private bool IsComplete =>
        _members.Values.All(m => m.Memory.Held == 0 && Origins.All(o => m.AppliedOf(o) == _created[o]));

    /// <inheritdoc/>
    public override string ToString() => string.Join('\n', _members.Values);

    private void CheckInvariants()
    {
        // Each origin may push one window, and one window of each origin's bodies may be pulled beyond the budget.
        long memoryMax = _settings.BodyBudget.Bytes + (2 * Origins.Length * _settings.Window.Bytes);
        foreach ((NodeId self, Member member) in _members)
        {
            CheckLog(self, member);
            if (member.Memory.Held > memoryMax)
                Assert.Fail($"{self} holds {member.Memory.Held} bytes of bodies, more than {memoryMax}:\n{this}");
        }
    }

    private static void CheckLog(NodeId self, Member member)
    {
        Span<long> last = stackalloc long[Origins.Length + 1];
        foreach (LogEntry entry in member.Log)
        {
            if (entry.Payload is not BatchPayload batch)
                continue;
            BatchId id = batch.Reference.Id;
            if (batch.Body is null && !member.HasStored(id) && !member.WritesWithEntry(id))
                Assert.Fail($"{entry} is in the log of {self}, but the body of {id} is not durable there.");
            if (id.Sequence != ++last[id.Origin.Number])
                Assert.Fail($"{entry} in the log of {self} holds {id} instead of batch {last[id.Origin.Number]}.");
        }
    }

    private void Pass(int milliseconds)
    {
        foreach (Member member in _members.Values)
            member.Pass(Duration.FromMilliseconds(milliseconds));
    }

    private void Deliver(int choice, bool isKept, bool isLost)
    {
        if (_network.Count == 0)
            return;
        int at = choice % _network.Count;
        (NodeId from, NodeId to, object message) = _network[at];
        if (!isKept)
            _network.RemoveAt(at);
        if (isLost)
            return;
        if (_members.TryGetValue(to, out Member? member))
            member.Receive(from, message);
        else if (message is CreditOrigin credit)
            _credited[(to, from)] = Math.Max(_credited.GetValueOrDefault((to, from)), credit.Last.Sequence);
        else if (message is PullBodies pull)
            _network.AddRange(pull.References.Select(r => (to, from, (object)new SendBody(from, Given.Body(r)))));
    }

    /// <summary>An origin creates a batch. It sends the body to the validators that gave it credit.</summary>
    private void Create(NodeId origin)
    {
        BatchReference reference = Given.Reference(origin, ++_created[origin], bytes: BodyBytes);
        if (_settings.Dissemination == DisseminationMode.Leader)
            return;
        foreach (NodeId validator in Validators)
        {
            if (!_pushed.TryGetValue((origin, validator), out List<long>? pushed))
                _pushed.Add((origin, validator), pushed = []);
            pushed.RemoveAll(s => s <= _credited.GetValueOrDefault((origin, validator)));
            bool hasCredit = (pushed.Count + 1) * BodyBytes <= _settings.Window.Bytes;
            if (hasCredit)
                pushed.Add(reference.Id.Sequence);
            _network.Add((origin, validator, hasCredit ? new PushedBody(Given.Body(reference)) : new SkippedBody(reference.Id)));
        }
    }

    /// <summary>An origin proposes its batches that the validator has not applied, up to one window.</summary>
    private void Propose(NodeId origin, NodeId validator)
    {
        List<BatchReference> references = [];
        long first = _members[validator].AppliedOf(origin) + 1;
        long last = Math.Min(_created[origin], first + (_settings.Window.Bytes / BodyBytes) - 1);
        for (long sequence = first; sequence <= last; sequence++)
            references.Add(Given.Reference(origin, sequence, bytes: BodyBytes));
        if (references.Count == 0)
            return;
        if (_settings.Dissemination == DisseminationMode.Leader)
            _network.AddRange(references.Select(r => (origin, validator, (object)new Proposed([r], Given.Body(r)))));
        else
            _network.Add((origin, validator, new Proposed(references, null)));
    }
}
