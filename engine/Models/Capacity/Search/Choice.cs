namespace Aurigraph.Capacity.Search;

/// <summary>Chooses among candidates: formulas rank them, and trials confirm them in that order. The best settings, a new division, an
/// order and a recommended load are all chosen in this way, and differ only in their ranking and their trial.</summary>
/// <param name="trialsMax">The most candidates that are tried; at least 1.</param>
/// <typeparam name="T">A candidate, together with what its trial has shown.</typeparam>
public sealed class Choice<T>(int trialsMax)
    where T : class
{
    private readonly List<T> _failed = [];

    /// <summary>The last candidate that has passed; null if none has.</summary>
    public T? Best { get; private set; }

    /// <summary>The candidates that have failed, in the order of their trials.</summary>
    public IReadOnlyList<T> Failed => _failed;

    /// <summary>Tries candidates until the ranking or the trials run out, and returns the <see cref="Best"/>.</summary>
    /// <param name="ranking">The candidates. Each is taken only after the trial before it, so the ranking can learn from this choice.
    /// Once one has passed, it offers only those that would be better.</param>
    /// <param name="trial">Tries a candidate, and returns it with what it has shown.</param>
    public async Task<T?> MakeAsync(IEnumerable<T> ranking, Func<T, Task<(T Tried, bool Passes)>> trial)
    {
        foreach (T candidate in ranking.Take(trialsMax))
        {
            (T tried, bool passes) = await trial(candidate).ConfigureAwait(false);
            if (passes)
                Best = tried;
            else
                _failed.Add(tried);
        }
        return Best;
    }
}
