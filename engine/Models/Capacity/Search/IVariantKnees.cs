using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Finds the knees of variants of a scenario whose own knee is known.</summary>
internal interface IVariantKnees
{
    /// <summary>Finds a knee near a guess.</summary>
    /// <param name="variant">The changed scenario.</param>
    /// <param name="seed">Seed of the runs.</param>
    /// <param name="guess">The expected knee, transactions per second, positive.</param>
    /// <param name="resolution">A bisection ends when two rates differ by at most this factor, above 1.</param>
    /// <param name="cancellation">Cancels the search.</param>
    Task<KneeBracket> NearAsync(ExperimentDefinition variant, ulong seed, double guess, double resolution, CancellationToken cancellation);

    /// <summary>Finds the knee with more of a resource, well enough to tell whether it has moved.</summary>
    /// <param name="relaxed">The changed scenario.</param>
    /// <param name="seed">Seed of the runs.</param>
    /// <param name="knee">The knee of the unchanged scenario, transactions per second.</param>
    /// <param name="guess">The knee that closed forms expect.</param>
    /// <param name="cancellation">Cancels the search.</param>
    Task<KneeBracket> RelaxedAsync(ExperimentDefinition relaxed, ulong seed, double knee, double guess, CancellationToken cancellation);
}
