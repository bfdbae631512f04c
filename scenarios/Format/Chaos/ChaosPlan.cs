using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Chaos;

/// <summary>Replaces <c>chaos</c> by the faults that it draws from the seed. All later steps, results and replays only see the drawn
/// faults.</summary>
internal static class ChaosPlan
{
    /// <summary>Most faults that are drawn.</summary>
    private const int FaultsMax = 900;

    /// <summary>How often to draw again if a fault exceeds the budget.</summary>
    private const int Attempts = 30;

    /// <summary>Time that a validator gets to catch up after a fault, in election timeouts.</summary>
    private const int RecoveryInTimeouts = 5;

    /// <summary>Returns the scenario with the drawn faults instead of <c>chaos</c>. Adds an error and returns null if there are
    /// none.</summary>
    /// <param name="map">The scenario.</param>
    /// <param name="scenario">Its values.</param>
    /// <param name="context">Receives the errors.</param>
    public static MappingNode? Apply(MappingNode map, ResolvedScenario scenario, ReadContext context)
    {
        KeyValues chaos = scenario.Root.Get(ScenarioKeys.Chaos);
        ExperimentDefinition experiment = scenario.FullSpeed;
        Duration from = chaos.TryGet(ChaosKeys.From, out Duration start) ? start : experiment.Warmup;
        Duration until = chaos.TryGet(ChaosKeys.Until, out Duration end) ? end : experiment.LoadTime;
        if (until <= from || until > experiment.LoadTime)
        {
            Key wrong = chaos.Has(ChaosKeys.Until) ? ChaosKeys.Until : ChaosKeys.From;
            return Refuse(wrong, $"the faults start at {from} and end at {until}; the end must be later than the start, " +
                $"and not after the load, which stops at {experiment.LoadTime}");
        }
        Duration every = chaos.Get(ChaosKeys.Every);
        if ((until - from).Nanoseconds / every.Nanoseconds > FaultsMax)
            return Refuse(ChaosKeys.Every, $"{every} gives more than {FaultsMax} faults until {until}; write a longer time");
        return Draw(chaos, experiment, from, until) is { } faults
            ? Replace(map, faults, chaos.Node.File)
            : Refuse(ChaosKeys.Every, chaos.Get(ChaosKeys.Beyond)
                ? "no fault was drawn: the chosen kinds need more nodes; choose other kinds" : NothingFits(experiment));

        MappingNode? Refuse(Key key, string message)
        {
            context.Errors.Add(chaos.At(key), chaos.PathOf(key), message);
            return null;
        }
    }

    /// <summary>Draws the faults as entries of <c>faults</c>. Returns null if some were due, but none was within the budget.</summary>
    private static List<string>? Draw(KeyValues chaos, ExperimentDefinition experiment, Duration from, Duration until)
    {
        SeededGenerator generator = new SeededGenerator(experiment.Seed).Derive("chaos");
        var kinds = KindsOf(chaos).Select(FaultKeys.ReaderOf).ToList();
        Duration recovery = experiment.Startup + (experiment.Consensus.ElectionTimeoutMax * RecoveryInTimeouts);
        FaultBudget? budget = chaos.Get(ChaosKeys.Beyond) ? null :
            new(experiment.Deployment, experiment.Consensus, SpareVoters(experiment), recovery);
        foreach (Fault planned in experiment.Faults)
            budget?.Spend(planned);
        List<string> drawn = [];
        bool isDue = false;
        Duration at = from;
        while (drawn.Count < FaultsMax)
        {
            at = Rounded(at + generator.NextExponential(chaos.Get(ChaosKeys.Every)));
            if (at + OneMillisecond > until)
                break;
            isDue = true;
            var longest = Duration.Max(Duration.Min(chaos.Get(ChaosKeys.Longest), until - at), OneMillisecond);
            for (int attempt = 0; attempt < Attempts; attempt++)
            {
                Func<IFaultFields, Fault> read = kinds[(int)generator.NextInt64(kinds.Count)];
                if (DrawnFault.Draw(read, generator, experiment, at, longest) is not var (fault, text)
                    || budget?.TrySpend(fault) == false)
                    continue;
                drawn.Add(text);
                break;
            }
        }
        return isDue && drawn.Count == 0 ? null : drawn;
    }

    private static Duration OneMillisecond { get; } = Duration.FromMilliseconds(1);

    private static IEnumerable<string> KindsOf(KeyValues chaos) =>
        chaos.TryGet(ChaosKeys.Kinds, out IReadOnlyList<ListItem<string>>? chosen) ? chosen.Select(k => k.Value) : ChaosKeys.DrawnKinds;

    private static int SpareVoters(ExperimentDefinition experiment)
    {
        int voters = experiment.FirstVoters.Count();
        return voters - experiment.Consensus.Quorum.Size(voters);
    }

    /// <summary>Rounds up to milliseconds, so that the text is short.</summary>
    private static Duration Rounded(Duration time) => Duration.FromMilliseconds(Math.Ceiling(time.Milliseconds));

    private static string NothingFits(ExperimentDefinition experiment) =>
        $"no fault was drawn: {Counted.With(experiment.FirstVoters.Count(), "voter", "survives", "survive")} the loss of " +
        $"{SpareVoters(experiment)}; add validators, choose other kinds, or write `beyond: true`";

    private static MappingNode Replace(MappingNode map, IReadOnlyList<string> drawn, SourceFile file)
    {
        ScenarioErrors errors = new();
        var added = (SequenceNode)YamlTree.Load($"[{string.Join(", ", drawn)}]", file, errors)!;
        IReadOnlyList<SourceNode> written = map.Find(ScenarioKeys.Faults.Name) is SequenceNode list ? list.Items : [];
        ScalarNode key = new(file, 1, 1, ScenarioKeys.Faults.Name, true);
        return map with
        {
            Entries = [.. map.Entries.Where(e => e.Key.Text != ScenarioKeys.Chaos.Name && e.Key.Text != ScenarioKeys.Faults.Name),
                new MappingEntry(key, added with { Items = [.. written, .. added.Items] })],
        };
    }
}
