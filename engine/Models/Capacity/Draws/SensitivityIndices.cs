namespace Aurigraph.Capacity.Draws;

/// <summary>The share of a result's variance that each input explains. The first-order index counts the input alone, the total effect also
/// its interactions with other inputs. A total effect of 0 means that fixing the input changes nothing.</summary>
/// <param name="First">First-order indices, in the order of inputs.</param>
/// <param name="Total">Total-effect indices, in the order of inputs.</param>
/// <remarks>Total effect by Jansen (1999), as in Saltelli et al. (2010), table 2 (f), over points of a Sobol sequence. The first-order
/// index is the part of it that <see cref="MainEffect"/> explains, which needs 24 rows. Rows with an evaluation that is not a number are
/// ignored.</remarks>
public sealed record SensitivityIndices(IReadOnlyList<double> First, IReadOnlyList<double> Total);
