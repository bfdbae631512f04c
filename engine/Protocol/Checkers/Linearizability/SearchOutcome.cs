namespace Aurigraph.Checkers.Linearizability;

/// <summary>How a search ended.</summary>
internal enum SearchOutcome
{
    /// <summary>It found an order.</summary>
    Found,

    /// <summary>No order exists; the search was complete.</summary>
    None,

    /// <summary>It reached its budget.</summary>
    Exhausted,
}
