using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Determines the capacity of one scenario: what the <see cref="DesignJudge"/> finds, with intervals, curves and a proof of the
/// bottleneck. Independent simulations are started together; the runner decides how many run in parallel.</summary>
public sealed class ScenarioSearch
{
    /// <summary>No search goes higher, transactions per second.</summary>
    internal const double RateMax = 20e6;

    private readonly IProbeRunner _runner;
    private readonly CapacitySettings _settings;
    private readonly ExperimentDefinition _scenario;
    private readonly ProbeLog _log;
    private readonly DrawStudy? _draws;
    private readonly DesignJudge _judge;

    /// <summary>Creates a search without starting it.</summary>
    /// <param name="runner">Runs the probes.</param>
    /// <param name="settings">Service level, number of seeds and method.</param>
    /// <param name="scenario">The scenario with its inputs as stated.</param>
    /// <param name="log">Records every probe.</param>
    /// <param name="draws">The uncertain inputs of the scenario; null to take all inputs as certain.</param>
    public ScenarioSearch(
        IProbeRunner runner, CapacitySettings settings, ExperimentDefinition scenario, ProbeLog log, DrawStudy? draws = null)
    {
        _draws = draws is { Draws.Inputs.Count: > 0 } ? draws : null;
        (_runner, _settings, _scenario, _log) = (runner, settings, scenario, log);
        _judge = new DesignJudge(runner, settings, scenario, log);
    }

    /// <inheritdoc cref="DrawStudy.Points"/>
    public string Points => _draws?.Points ?? "";

    /// <summary>Tests the lowest load, at which the system is almost idle. It runs only once, even if called repeatedly.</summary>
    /// <returns>Null when the scenario has no load to test; <see cref="FindAsync"/> reports the reason.</returns>
    public Task<Probe?> IdleAsync(CancellationToken cancellation) => _judge.IdleAsync(cancellation);

    /// <summary>Determines the capacity of the scenario.</summary>
    /// <exception cref="CapacityException">The clients wait for answers, or even the lowest load fails for a reason other than the service
    /// level.</exception>
    public async Task<ScenarioCapacity> FindAsync(CancellationToken cancellation)
    {
        if (await _judge.HopelessAsync(cancellation).ConfigureAwait(false) is { } hopeless)
            return WithCalculatedDraws(hopeless);
        FoundKnee first = await _judge.HighestAsync(cancellation).ConfigureAwait(false);
        return first.Bracket is { Sustained: not null, Refused: not null }
            ? await AroundAsync(first, cancellation).ConfigureAwait(false)
            : WithCalculatedDraws(await _judge.DescribeAsync(first, cancellation).ConfigureAwait(false));
    }

    private ScenarioCapacity WithCalculatedDraws(ScenarioCapacity withoutKnee) => withoutKnee with { Drawn = _draws?.Find([]) };

    private async Task<ScenarioCapacity> AroundAsync(FoundKnee first, CancellationToken cancellation)
    {
        _runner.Entered(_scenario.Name, SearchStage.Around);
        var variants =
            new ScenarioVariants(_runner, _settings, _scenario, _draws, first, _judge.Refused(first), _judge.Bound, _log, cancellation);
        // The longest runs start first, so that none of them keeps a single core busy at the end.
        Task<ScenarioCapacity> judged = _judge.DescribeAsync(first, cancellation);
        Task<InputEffect[]> inputs = variants.InputsAsync();
        Task<KneeBracket[]> seeds = variants.SeedsAsync();
        Task<DrawnCapacity?> drawn = variants.DrawnAsync(seeds);
        Task<LimitFinding?> limit = variants.LimitAsync(_judge.Ceilings);
        Task shape = new LoadPoints(_runner.For(ProbePurpose.Load), _settings, _scenario, _log, first).CurveAsync(cancellation);
        Task<CapacityCurve[]> curves = variants.CurvesAsync();
        await Task.WhenAll(judged, seeds, drawn, limit, inputs, shape, curves).ConfigureAwait(false);
        (ScenarioCapacity found, LimitFinding? proved) = (await judged.ConfigureAwait(false), await limit.ConfigureAwait(false));
        return found with
        {
            Knee = KneeIntervals.Of(first.Bracket, await seeds.ConfigureAwait(false), await drawn.ConfigureAwait(false)),
            OtherSeeds = [.. variants.Seeds.Skip(1)],
            Drawn = await drawn.ConfigureAwait(false),
            Limit = proved?.Limit ?? found.Limit,
            Gains = proved?.Gains ?? [],
            Inputs = await inputs.ConfigureAwait(false),
            Probes = _judge.Probes,
            Curves = [.. found.Curves, .. await curves.ConfigureAwait(false)],
        };
    }
}
