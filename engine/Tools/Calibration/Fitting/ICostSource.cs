using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Fitting;

/// <summary>Measurements of real nodes, as a <see cref="CostFit"/> needs them. Each list of runs has one for each of the
/// <see cref="Experiments"/>, in their order.</summary>
internal interface ICostSource
{
    /// <summary>The costs of the first simulations, with the delay of a wake-up.</summary>
    IEnumerable<CostEstimate> Expected { get; }

    /// <summary>The costs that were measured directly, and need no fit.</summary>
    IEnumerable<CostEstimate> Measured { get; }

    /// <summary>How often the work is counted again before the delay of a wake-up is fitted; at least 1. Until the other costs have
    /// settled, finality says little about it.</summary>
    int RecountsBeforeDelay { get; }

    /// <summary>The simulations that count the work behind the measurements. Only their costs differ from call to call.</summary>
    IReadOnlyList<ExperimentDefinition> Experiments(IReadOnlyList<CostEstimate> costs);

    /// <summary>Pairs the measurements with the counted work.</summary>
    IEnumerable<CostGroup> Observe(IReadOnlyList<CountedRun> runs);

    /// <summary>Pairs the measured finality with the simulated one.</summary>
    FinalityComparison CompareFinality(IReadOnlyList<CountedRun> runs);

    /// <summary>The finality of a simulation in milliseconds, as this source would measure it; null without load.</summary>
    double? FinalityMs(CountedRun run);
}
