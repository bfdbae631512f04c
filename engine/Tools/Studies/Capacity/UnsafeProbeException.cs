using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity;

/// <summary>A probe violated a safety property, so it says nothing about capacity.</summary>
public sealed class UnsafeProbeException(ExperimentDefinition experiment, IReadOnlyList<string> violations)
    : Exception(string.Join("; ", violations))
{
    /// <summary>How to reproduce the violation.</summary>
    /// <param name="file">The scenario as the user named it.</param>
    public IEnumerable<string> Lines(string file)
    {
        string stages = string.Join(", ", experiment.Workload.Stages.Select(s => string.Create(CultureInfo.InvariantCulture,
            $"{(s.From == s.To ? "{rate" : "{rampTo")}: {s.To.PerSecond:0.####}/s, " +
            $"{(s.From == s.To ? "for" : "over")}: {s.End - s.Start}}}")));
        yield return string.Create(CultureInfo.InvariantCulture,
            $"replay: {ProgramName.Text} run {file} --seed {experiment.Seed} --set warmup={experiment.Warmup} " +
            $"--set duration={experiment.Duration} --set drain={experiment.Drain} --set faults=[] " +
            $"--set \"workload.stages=[{stages}]\" (with the stated costs; the probe may have drawn others)");
    }

    /// <summary>Name of the scenario.</summary>
    public string Scenario => experiment.Name;
}
