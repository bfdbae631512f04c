using System.Globalization;
using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Differences;

/// <summary>Splits the difference between two scenarios, A and B, into changes that can be tried one at a time.</summary>
public sealed class ScenarioDifference
{
    /// <summary>A size in either key turns <c>auto</c> in the other into a size, so neither can become <c>auto</c> alone.</summary>
    private static readonly string[] MemoryBudget = ["runtime.base", "node.threadStack"];

    private readonly ScenarioMix _mix;
    private readonly IReadOnlyList<ulong> _seedsToCheck;
    private readonly bool _mustFit;

    /// <summary>Finds the changes.</summary>
    /// <param name="a">The first scenario; valid.</param>
    /// <param name="b">The second; valid.</param>
    /// <param name="seeds">The seeds with which the changes will run; at least one.</param>
    /// <exception cref="ArgumentException">A scenario has errors.</exception>
    public ScenarioDifference(ScenarioReading a, ScenarioReading b, IReadOnlyList<ulong> seeds)
    {
        ArgumentNullException.ThrowIfNull(a);
        ArgumentNullException.ThrowIfNull(b);
        if (!a.IsValid || !b.IsValid)
            throw new ArgumentException("Only valid scenarios can be compared.");
        _mix = new ScenarioMix(a.ChaosYaml ?? a.ResolvedYaml, b.ChaosYaml ?? b.ResolvedYaml);
        _seedsToCheck = (a.ChaosYaml ?? b.ChaosYaml) is null ? [seeds[0]] : seeds;
        _mustFit = Fits(a.Experiment) && Fits(b.Experiment);
        Keys = _mix.Differing();
        bool isOtherModel = a.Experiment.ModelsProcessMemory != b.Experiment.ModelsProcessMemory;
        Changes = Separate([.. Keys.GroupBy(k => isOtherModel && MemoryBudget.Contains(k) ? MemoryBudget[0] : k).Select(g => g.ToArray())]);
    }

    /// <summary>All keys that differ. Names, descriptions, seeds, thresholds, and ranges and sources of values do not count.</summary>
    public IReadOnlyList<string> Keys { get; }

    /// <summary>The changes. Each key is in exactly one.</summary>
    public IReadOnlyList<KeyChange> Changes { get; }

    /// <summary>Each setting that differs between two valid scenarios, whether or not it can change alone. The numbers and places of
    /// containers and nodes are left out.</summary>
    /// <exception cref="ArgumentException">A scenario has errors.</exception>
    public static IReadOnlyList<KeyChange> SettingsBetween(ScenarioReading a, ScenarioReading b)
    {
        ArgumentNullException.ThrowIfNull(a);
        ArgumentNullException.ThrowIfNull(b);
        var mix = new ScenarioMix(a.ResolvedYaml, b.ResolvedYaml);
        return
        [
            .. from key in mix.Differing()
               where key != ScenarioMix.Shape
               let values = mix.Values(key)
               select new KeyChange([key], [], values.From, values.To),
        ];
    }

    /// <summary>The experiment of A with some keys of B.</summary>
    /// <param name="keys">None, all, the needs of a change, or its needs with its keys.</param>
    /// <param name="seed">One of the seeds.</param>
    /// <exception cref="ArgumentException">These keys give no valid scenario.</exception>
    public ExperimentDefinition With(IReadOnlyCollection<string> keys, ulong seed)
    {
        ScenarioReading reading = Read(keys, seed);
        return reading.Experiment ?? throw new ArgumentException($"These keys give an invalid scenario: {reading.Errors[0]}", nameof(keys));
    }

    private List<KeyChange> Separate(List<string[]> groups)
    {
        List<KeyChange> changes = [];
        foreach (string[] group in groups)
        {
            List<string[]> needs = IsUsable(group) ? [] : FewestWith(group, groups);
            string[] before = [.. needs.SelectMany(n => n)];
            // Each merge leaves fewer groups, and one group of all keys gives B.
            if (before.Length > 0 && !IsUsable(before))
                return Separate([.. groups.Except(needs).Select(g => g == group ? [.. Keys.Intersect([.. group, .. before])] : g)]);
            (string From, string To)[] values = [.. group.Select(_mix.Values)];
            changes.Add(
                new KeyChange(group, before, string.Join("; ", values.Select(v => v.From)), string.Join("; ", values.Select(v => v.To))));
        }
        return changes;
    }

    /// <summary>Other groups with which one is usable, and of which none can be left out.</summary>
    private List<string[]> FewestWith(string[] group, List<string[]> groups)
    {
        List<string[]> needs = [.. groups.Where(g => g != group)];
        while (needs.Find(spare => IsUsable([.. group, .. needs.Where(n => n != spare).SelectMany(n => n)])) is { } needless)
            needs.Remove(needless);
        return needs;
    }

    private bool IsUsable(string[] keys) =>
        _seedsToCheck.All(seed => Read(keys, seed).Experiment is { } mixed && (!_mustFit || Fits(mixed)));

    private ScenarioReading Read(IReadOnlyCollection<string> keys, ulong seed) =>
        ScenarioReader.ReadText(_mix.With(keys), "compared scenario", [string.Create(CultureInfo.InvariantCulture, $"seed={seed}")]);

    private static bool Fits(ExperimentDefinition experiment) => experiment.Deployment.Containers.All(c => c.FixedMemory <= c.Memory);
}
