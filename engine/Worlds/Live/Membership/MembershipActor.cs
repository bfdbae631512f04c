using Akka.Actor;
using Akka.Cluster;
using Aurigraph.Units;

namespace Aurigraph.Live.Membership;

/// <summary>Updates a <see cref="MembershipView"/> from the cluster. Consensus does not depend on it.
/// <para>A member is a process, and its roles name the nodes that it can run. Roles never change, so a process in which one of them has
/// ever been down tells the other members which ones run, as a line of names.</para></summary>
internal sealed class MembershipActor(MembershipView view) : UntypedActor
{
    /// <summary>Name of the actor on every member.</summary>
    public const string Name = "membership";

    private const string RolePrefix = "node-";

    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly Dictionary<Address, Member> _members = [];
    private readonly Dictionary<Address, NodeId[]> _running = [];
    private readonly HashSet<Address> _unreachable = [];
    private bool _tellsOthers;

    /// <summary>Tells the actor that a node of its own process has started or stopped.</summary>
    public static object OwnNodesChanged { get; } = new();

    protected override void PreStart() =>
        _cluster.Subscribe(Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents,
            typeof(ClusterEvent.IMemberEvent), typeof(ClusterEvent.IReachabilityEvent));

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClusterEvent.IMemberEvent { Member: var member } when member.Address == _cluster.SelfAddress:
                break;
            case ClusterEvent.IMemberEvent { Member: { Status: MemberStatus.Up or MemberStatus.WeaklyUp } member }:
                _members[member.Address] = member;
                Tell(member.Address);
                break;
            case ClusterEvent.MemberRemoved { Member.Address: var removed }:
                _members.Remove(removed);
                _running.Remove(removed);
                _unreachable.Remove(removed);
                break;
            case ClusterEvent.UnreachableMember { Member.Address: var lost }:
                _unreachable.Add(lost);
                break;
            case ClusterEvent.ReachableMember { Member.Address: var found }:
                _unreachable.Remove(found);
                Tell(found);
                break;
            case string names:
                _running[Sender.Path.Address] = NodesIn(names.Split(' '));
                break;
            case var _ when message == OwnNodesChanged:
                foreach (Address other in _members.Keys)
                    Tell(other);
                break;
            default:
                break;
        }
        view.SetOthers(_members.Keys.SelectMany(NodesOf), _members.Keys.Where(_unreachable.Contains).SelectMany(NodesOf));
    }

    private void Tell(Address other)
    {
        IReadOnlyList<NodeId> own = view.Own;
        _tellsOthers |= own.Count != _cluster.SelfRoles.Count;
        if (_tellsOthers)
            Context.ActorSelection(new RootActorPath(other) / "user" / Name).Tell(string.Join(' ', own));
    }

    private NodeId[] NodesOf(Address member) => _running.GetValueOrDefault(member)
        ?? NodesIn(_members[member].Roles.Select(role => role.Replace(RolePrefix, "", StringComparison.Ordinal)));

    private static NodeId[] NodesIn(IEnumerable<string> names) =>
        [.. names.Select(name => NodeId.TryParse(name, out NodeId node) ? node : NodeId.None).Where(n => !n.IsNone)];
}
