using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Scenarios.Machines;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Tests.Planning;

/// <summary>Needs, rules and machines for the tests of orders.</summary>
internal static class GivenNeeds
{
    public static readonly MachineList Aws = MachineFiles.Read(["aws"], out _)!;
    public static readonly PlanRules Kept = new() { Kept = Enum.GetValues<Safeguard>() };
    public static readonly PlanRules OnAws = Kept with { Machines = Aws };
    public static readonly Needs Plain = new(new DraftChoices("plain") { Validators = 3 });

    public static PlanTarget Target(double tps) => new(tps, [new Threshold("finality.p95 < 200ms", "finality.p95", "<", 200)]);

    /// <summary>The first design of the search for an order, without the check against draws.</summary>
    public static Plan Cheapest(LoadedScenario scenario, double tps, PlanRules rules)
    {
        var study = new PlanStudy(scenario, Target(tps), rules with { IsForOrder = true });
        return study.Planner.Find(PlanAim.Recommended, study.HeadroomOfOrder);
    }

    public static LoadedScenario Load(Needs needs, params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(needs.Draft().Text(), "needs.yaml", overrides);
        Assert.Empty(reading.Errors);
        return new LoadedScenario("needs.yaml", overrides, reading.Experiment!, reading);
    }

    /// <summary>A server with 32 GB, 10 Gbit/s and a terabyte of flash, none of whose figures is a guess.</summary>
    public static MachineType Server(string name, int cores, double price) => new(name, cores, 32e9, Rated.Exact(10e9 / 8), price)
    {
        Local = new DiskOffer("local", 1, 1e12, new(Rated.Exact(1e9), Rated.Exact(1e5), Rated.Exact(1e-4), Rated.Exact(2e-4)), 0),
    };
}
