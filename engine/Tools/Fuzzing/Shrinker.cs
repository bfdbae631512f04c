using System.Diagnostics;
using System.Text.RegularExpressions;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Shrinking;

namespace Aurigraph.Fuzzing;

/// <summary>Makes a failing scenario smaller for as long as the same property breaks: delta debugging (Zeller and Hildebrandt, TSE 2002)
/// over the tree of its keys. A smaller scenario draws other random numbers, so each candidate gets several seeds.</summary>
/// <param name="property">The property that must break.</param>
/// <param name="directory">Folder that paths in the scenario start from; null for the current one.</param>
/// <param name="limit">No candidate starts after this time.</param>
public sealed partial class Shrinker(string property, string? directory, TimeSpan limit)
{
    private const int SeedsPerCandidate = 4;

    private readonly Stopwatch _watch = Stopwatch.StartNew();

    /// <summary>How many runs were made.</summary>
    public int Runs { get; private set; }

    /// <summary>Returns the smallest scenario that was found.</summary>
    /// <param name="failing">The run that fails.</param>
    /// <param name="progress">Called with each smaller run; may be null.</param>
    /// <param name="cancellation">Ends the search early. The result is then the smallest scenario so far.</param>
    public SeedRun Shrink(SeedRun failing, Action<SeedRun>? progress = null, CancellationToken cancellation = default)
    {
        SeedRun smallest = failing;
        bool isSmaller = true;
        while (isSmaller && !IsOver())
        {
            isSmaller = false;
            IReadOnlyList<Func<string>> steps = ScenarioReductions.Of(smallest.Scenario);
            for (int i = 0; i < steps.Count && !IsOver();)
            {
                if (FailingUnlessCancelled(steps[i](), smallest, cancellation) is not { } smaller)
                {
                    i++;
                    continue;
                }
                // The step at the same index is another one now.
                smallest = smaller;
                steps = ScenarioReductions.Of(smallest.Scenario);
                isSmaller = true;
                progress?.Invoke(smallest);
            }
        }
        return smallest;

        bool IsOver() => cancellation.IsCancellationRequested || _watch.Elapsed >= limit;
    }

    private SeedRun? FailingUnlessCancelled(string yaml, SeedRun smallest, CancellationToken cancellation)
    {
        try
        {
            return Failing(yaml, smallest, cancellation);
        }
        catch (OperationCanceledException)
        {
            return null; // An interrupted candidate proves nothing, but earlier ones still count.
        }
    }

    /// <summary>Runs a candidate. Returns the first run in which the property breaks, or null.</summary>
    private SeedRun? Failing(string yaml, SeedRun smallest, CancellationToken cancellation)
    {
        if (Valid(yaml) is not { } valid || IsLarger(Read(valid, null).Experiment!, Read(smallest.Scenario, null).Experiment!))
            return null;
        ulong seed = smallest.Seed;
        for (ulong i = 0; i < SeedsPerCandidate && !cancellation.IsCancellationRequested; i++)
        {
            Runs++;
            ScenarioReading reading = Read(valid, seed + i);
            if (SeedRun.Execute(seed + i, reading, cancellation) is { Finding: { } finding } run && finding.Property == property)
                return run;
        }
        return null;
    }

    /// <summary>A removed key takes its default, such as a million accounts. That shortens the file, but the run is then harder to
    /// understand, and each further candidate may take minutes.</summary>
    private static bool IsLarger(ExperimentDefinition candidate, ExperimentDefinition before) =>
        candidate.Deployment.AllNodes.Count() > before.Deployment.AllNodes.Count()
        || candidate.Workload.Accounts.Count > before.Workload.Accounts.Count
        || candidate.Workload.PeakRate > before.Workload.PeakRate;

    /// <summary>Returns the scenario if it is valid, perhaps without faults whose nodes or times no longer exist; otherwise null.</summary>
    private string? Valid(string yaml)
    {
        ScenarioReading reading = Read(yaml, null);
        if (reading.IsValid)
            return yaml;
        HashSet<int> pointless = [];
        foreach (ScenarioError error in reading.Errors)
        {
            if (FaultPath().Match(error.Path) is not { Success: true } fault)
                return null;
            pointless.Add(int.Parse(fault.Groups["index"].Value, System.Globalization.CultureInfo.InvariantCulture));
        }
        string without = ScenarioReductions.WithoutFaults(yaml, pointless.Contains);
        return Read(without, null).IsValid ? without : null;
    }

    private ScenarioReading Read(string yaml, ulong? seed) =>
        ScenarioReader.ReadText(yaml, Path.Combine(directory ?? "", "candidate"), seed is null ? [] : [$"seed={seed}"]);

    [GeneratedRegex(@"^faults\[(?<index>[0-9]+)\]", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex FaultPath();
}
