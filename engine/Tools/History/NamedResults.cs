using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Summary;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;

namespace Aurigraph.History;

/// <summary>Finds the results that a user wants to compare: in files, or else in a history, together with their other seeds.</summary>
/// <param name="location">Where the history is; null if there is none.</param>
/// <param name="seeds">How many seeds a run from the history should have, 1 to <see cref="SeedsMax"/>. Missing ones are simulated if this
/// build made the run. Null for 3 if the run is short, and otherwise 1.</param>
/// <param name="display">Shows the progress of simulations; null for nowhere.</param>
public sealed class NamedResults(HistoryLocation? location, int? seeds, IProgressDisplay? display)
{
    /// <summary>Noise is estimated from at most this many runs of each result.</summary>
    public const int SeedsMax = 30;

    private const int SeedsOfShortRuns = 3;

    /// <summary>A limit on events rather than on time, so that the verdict does not depend on the machine.</summary>
    private const int ShortRunEventsMax = 2_000_000;

    /// <summary>Whether a name was found in the history.</summary>
    public bool UsedHistory { get; private set; }

    /// <summary>Whether a name is that of a file or folder, or an ID or tag in the history.</summary>
    /// <exception cref="HistoryException">The history cannot be used.</exception>
    public bool Has(string name)
    {
        if (!IsForHistory(name))
            return Path.Exists(name);
        using var history = ResultHistory.Open(location!, creates: false);
        return history.Find(name) is not null;
    }

    /// <summary>Reads a result.</summary>
    /// <param name="name">A file or folder; if there is none, an ID or tag in the history.</param>
    /// <exception cref="ResultFileException">The result cannot be read, or there is neither such a file nor a history.</exception>
    /// <exception cref="HistoryException">The history cannot be used, or has no such result.</exception>
    public ResultFile Read(string name)
    {
        if (!IsForHistory(name))
            return ResultFile.Read(name);
        using var history = ResultHistory.Open(location!, creates: false);
        RecordedResult recorded = history.Get(name);
        UsedHistory = true;
        ResultFile Document(RecordedResult of) => ResultFile.Of($"result {of.Id} in {location}", name, history.DocumentOf(of.Id));
        ResultFile result = Document(recorded);
        ResultFacts facts = recorded.Facts;
        if (facts.IsStudy || facts.IsPartial)
            return result;
        HashSet<ulong> used = [facts.Seed];
        List<ResultFile> repeats =
        [
            .. history.List(ResultHistory.ListMax, facts.Scenario)
                .Where(r => r.Id != recorded.Id && !r.Facts.IsPartial && r.Facts.Repeats(facts))
                .Where(r => !facts.IsSimulated || used.Add(r.Facts.Seed)).Take(SeedsMax - 1).Select(Document),
        ];
        int wanted = seeds ?? (result.Figure("wall.events", "") <= ShortRunEventsMax ? SeedsOfShortRuns : 1);
        if (facts.IsSimulated && facts.Build == ProgramBuild.Id)
        {
            IEnumerable<ulong> missing = Enumerable.Range(1, SeedsMax).Select(s => (ulong)s).Except(used).Take(wanted - used.Count);
            repeats.AddRange(Simulate(name, history.ScenarioOf(recorded.Id), missing));
        }
        return result.WithRepeats(repeats);
    }

    private bool IsForHistory(string name) => location is not null
        && !Path.Exists(name) && Path.GetFileName(name) == name && (location.File is null || Path.Exists(location.File));

    private IEnumerable<ResultFile> Simulate(string name, string scenario, IEnumerable<ulong> missing)
    {
        foreach (ulong seed in missing)
        {
            string[] overrides = [$"seed={seed}"];
            ScenarioReading reading = ScenarioReader.ReadText(scenario, name, overrides);
            if (!reading.IsValid)
                throw new HistoryException($"`{name}` cannot run with other seeds: {reading.Errors[0]} Add --seeds 1 to do without them.");
            var loaded = new LoadedScenario(name, overrides, reading.Experiment, reading);
            RunResult result = Simulator.Run(loaded, null, display, CancellationToken.None).Result;
            yield return ResultFile.Of($"{name} with seed {seed}", name, SummaryDocument.Text(result));
        }
    }
}
