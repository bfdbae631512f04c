using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Tests.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Capacity.Tests.Horizons;

/// <summary>Small designs that carry their load for a while, and steady runs of them.</summary>
internal static class LateFailures
{
    /// <summary>Seconds of a run before it has offered as much as the full load would have from then on.</summary>
    public const double Unloaded = 1.5;

    /// <summary>Three validators, a business node and a slim node, at 20 batches a second.</summary>
    /// <param name="validator">More keys of the validators' containers, each with a comma in front.</param>
    /// <param name="slim">The same for the slim node.</param>
    /// <param name="hosts">The hosts of the deployment.</param>
    /// <param name="more">More lines of the scenario.</param>
    /// <param name="business">More keys of the business node's container.</param>
    public static ExperimentDefinition Design(
        string validator = "", string slim = "", string hosts = "", string more = "", string business = "") =>
        Given.Experiment($$"""
            deployment:
              hosts: [ {{hosts}} ]
              containers:
                - { role: validator, count: 3, cores: 2, memory: 500MB{{validator}} }
                - { role: business, cores: 2, memory: 1GB{{business}} }
                - { role: slim, cores: 2, memory: 1GB{{slim}} }
            batching: { maxDelay: 50ms }
            crypto: { scheme: none }
            {{more}}
            """);

    /// <summary>Simulates a steady load for some seconds after a warm-up.</summary>
    public static (ExperimentDefinition Experiment, RunResult Result) Run(ExperimentDefinition design, double rate, double seconds)
    {
        ExperimentDefinition steady = SteadyLoad.At(
            design, rate, design.Seed, Duration.FromSeconds(1), Duration.FromSeconds(2), Duration.FromSeconds(seconds));
        RunResult result = SimulationRun.Execute(steady, new RunIdentity("", new MachineEnvironment("", "", 1, ""))).Result;
        Assert.Empty(result.Safety.Violations);
        return (steady, result);
    }

    /// <summary>Judges a load for two days from a window of 8 s.</summary>
    public static HorizonVerdict Judge(ExperimentDefinition design, double rate)
    {
        (ExperimentDefinition steady, RunResult result) = Run(design, rate, 8);
        return Horizon.Judge(steady, result, Horizon.Default);
    }
}
