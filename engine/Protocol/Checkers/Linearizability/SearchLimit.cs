namespace Aurigraph.Checkers.Linearizability;

/// <summary>The limits of a <see cref="SearchBudget"/>.</summary>
public enum SearchLimit
{
    /// <summary><see cref="SearchBudget.StatesMax"/>.</summary>
    States,

    /// <summary><see cref="SearchBudget.BytesMax"/>.</summary>
    Memory,
}
