using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Records every probe of a study. Thread-safe; its results do not depend on the order in which probes were added.</summary>
public sealed class ProbeLog
{
    private readonly Lock _lock = new();
    private readonly List<(ExperimentDefinition Scenario, Probe Probe)> _probes = [];

    /// <summary>A hash over the traces of all probes, 16 hex digits; independent of their order.</summary>
    public string TraceHash
    {
        get
        {
            ulong hash = StableHash.Empty;
            lock (_lock)
            {
                foreach (string trace in _probes.Select(p => p.Probe.TraceHash).Order(StringComparer.Ordinal))
                    hash = StableHash.Mix(hash, unchecked((long)StableHash.Of(trace)));
            }
            return hash.ToString("x16", System.Globalization.CultureInfo.InvariantCulture);
        }
    }

    /// <summary>Adds a probe.</summary>
    /// <param name="scenario">The scenario with the costs used.</param>
    /// <param name="probe">The probe.</param>
    public void Add(ExperimentDefinition scenario, Probe probe)
    {
        lock (_lock)
            _probes.Add((scenario, probe));
    }

    /// <summary>The probes of a scenario and its variants, which have its name.</summary>
    public IReadOnlyList<Probe> Named(string name)
    {
        lock (_lock)
            return [.. _probes.Where(p => p.Scenario.Name == name).Select(p => p.Probe)];
    }

    /// <summary>Replaces the probes of a scenario with saved ones, which <see cref="Named"/> returned.</summary>
    public void Restore(ExperimentDefinition scenario, IEnumerable<Probe> probes)
    {
        lock (_lock)
        {
            _probes.RemoveAll(p => p.Scenario.Name == scenario.Name);
            _probes.AddRange(probes.Select(probe => (scenario, probe)));
        }
    }

    /// <summary>The probes of this scenario object (compared by reference) with one seed, by rising rate.</summary>
    public IReadOnlyList<Probe> Of(ExperimentDefinition scenario, ulong seed)
    {
        lock (_lock)
            return [.. _probes.Where(p => ReferenceEquals(p.Scenario, scenario) && p.Probe.Seed == seed).Select(p => p.Probe)
                .OrderBy(p => p.Rate)];
    }
}
