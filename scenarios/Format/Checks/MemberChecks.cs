using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks the validators that join and leave.</summary>
internal sealed class MemberChecks(Deployment deployment, ReadContext context)
{
    private readonly DeploymentNames _names = new(deployment);
    private readonly Dictionary<NodeId, Duration> _joins = [];
    private readonly Dictionary<NodeId, Duration> _leaves = [];
    private int _unnamedLeaves;

    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, Deployment? deployment, ReadContext context)
    {
        if (deployment is not null && root.Readable(ScenarioKeys.Faults).Count > 0)
            new MemberChecks(deployment, context).Run(root);
    }

    private void Run(KeyValues root)
    {
        KeyValues[] changes = [.. root.Readable(ScenarioKeys.Faults).Select(f => f.Value)
            .Where(f => MemberKey(f) is not null)];
        foreach (KeyValues change in changes.Where(c => c.Has(FaultKeys.At)).OrderBy(c => c.Get(FaultKeys.At)))
            Change(change, MemberKey(change)!);
        if (changes.Length == 0)
            return;
        NodeId[] validators = [.. deployment.Nodes(NodeRole.Validator)];
        if (validators.All(_joins.ContainsKey))
            Add(changes[0], FaultKeys.At,
                "every validator joins later, so there are no voters at the start; remove one of them from `faults`");
        if (_leaves.Count + _unnamedLeaves >= validators.Length)
            Add(changes[^1], FaultKeys.At, "every validator leaves, so there are no voters at the end; remove one of them from `faults`");
        if (root.TryGet(ScenarioKeys.Workload, out KeyValues? workload) && workload.TryGet(WorkloadKeys.SubmitTo, out SubmitTarget admits)
            && admits.Role == NodeRole.Validator)
            Add(changes[0], FaultKeys.At, "members cannot change while validators admit transactions (`workload.submitTo`), " +
                "because validators that are not members admit them, too; use another role");
    }

    /// <summary>The key that names the validator; null if the fault does not change the members.</summary>
    private static Key<string>? MemberKey(KeyValues fault) =>
        (Key<string>?)fault.Group.Keys.FirstOrDefault(k => k.Name is "join" or "leave");

    private void Change(KeyValues change, Key<string> key)
    {
        bool joins = key.Name == "join";
        string name = change.Get(key);
        Duration at = change.Get(FaultKeys.At);
        if (Fault.IsRole(FaultBuilder.TargetOf(name, deployment)) && !joins)
        {
            _unnamedLeaves++;
            return;
        }
        if (!NodeId.TryParse(name, out NodeId node) || node.Role != NodeRole.Validator)
            Add(change, key, $"`{name}` is not a validator; only validators vote, such as `validator-1`");
        else if (!_names.Has(name))
            Add(change, key, $"the deployment has no node `{name}`{_names.Hint(name)}");
        else if (joins && _leaves.TryGetValue(node, out Duration left))
            Add(change, key, $"`{name}` leaves at {left}, before it joins; a validator that left cannot join again");
        else if (!(joins ? _joins : _leaves).TryAdd(node, at))
            Add(change, key, $"`{name}` {(joins ? "joins" : "leaves")} twice; remove one of them");
    }

    private void Add(KeyValues values, Key key, string message) => context.Errors.Add(values.At(key), values.PathOf(key), message);
}
