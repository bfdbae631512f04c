using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>Prices what the user could decide otherwise, with the margin of a recommendation. Nothing is simulated.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="planner">The planner of the recommendation.</param>
/// <param name="order">The recommendation.</param>
internal sealed class Alternatives(LoadedScenario scenario, Planner planner, Order order)
{
    private static readonly double[] Loads = [0.25, 0.5, 2, 4];

    // The bill that formulas give without any change.
    private double? _unchanged;

    private ExperimentDefinition Now => scenario.Experiment;

    /// <summary>The order with its alternatives; without them if the deadline passes.</summary>
    public Order Add()
    {
        Order priced = order with
        {
            Releases = [.. planner.Rules.Kept.Where(CostsSomething).Select(Released)],
            Choices = [.. OtherChoices.Of(scenario).SelectMany(Chosen)],
            OtherLoads = [.. Loads.Select(times => Like(Now, planner.Rules, times)).TakeWhile(plan => plan is not null).OfType<Plan>()],
        };
        return planner.Rules.Deadline.IsCancellationRequested ? order : priced;
    }

    private bool CostsSomething(Safeguard kept) => kept switch
    {
        Safeguard.Signatures => Now.Crypto is { Scheme: not SignatureScheme.None, Verify: not VerifyAt.Ingress },
        Safeguard.Archives => Now.Deployment.Containers.Any(DiskFootprint.Archives),
        _ => Now.Deployment.Containers.Where(c => c.Role == NodeRole.Validator).GroupBy(c => c.Organisation ?? c.Region)
            .Any(owned => owned.Key is not null && owned.Sum(c => c.Nodes.Count) > 1),
    };

    private Alternative Released(Safeguard kept)
    {
        string change = kept switch
        {
            Safeguard.Signatures => "validators check no signatures",
            Safeguard.Archives => "no archives",
            _ => "fewer validators",
        };
        Plan? design = Like(Now, planner.Rules with { Kept = [.. planner.Rules.Kept.Except([kept])] });
        return new Alternative(change, $"--release {kept.ToString().ToLowerInvariant()}", BillOf(design));
    }

    private IEnumerable<Alternative> Chosen((string Change, string Setting) choice) =>
        DesignFile.Changed(scenario, [choice.Setting]) is { Experiment: var other }
            ? [new Alternative(choice.Change, $"--set {choice.Setting}", BillOf(Like(other, planner.Rules)))] : [];

    /// <summary>Simulations and samples may have made the order larger than formulas alone would. Any alternative needs that as well, and
    /// must not seem to save it.</summary>
    private double? BillOf(Plan? calculated)
    {
        _unchanged ??= Like(Now, planner.Rules)?.Bill.Total ?? order.Design.Bill.Total;
        return calculated is null ? null : Math.Round(calculated.Bill.Total + order.Design.Bill.Total - _unchanged.Value, 2);
    }

    private Plan? Like(ExperimentDefinition experiment, PlanRules rules, double times = 1) =>
        new Planner(experiment, scenario.Reading.ContainerGroups, planner.Target with { Tps = times * planner.Target.Tps }, rules)
            .Like(order.Design, PlanAim.Recommended).Next();
}
