using Aurigraph.Experiment;

namespace Aurigraph.Calibration;

/// <summary>How this machine compares with the one that a cost table was measured on.</summary>
/// <param name="CoreSpeed">The factor <c>coreSpeed</c> of the group <c>machine</c> in scenarios.</param>
/// <param name="CryptoSpeed">The factor <c>cryptoSpeed</c> of the same group.</param>
/// <param name="Uncertainty">Relative uncertainty of both factors.</param>
/// <param name="Speeds">The speed of each kernel relative to the table's machine, sorted by name.</param>
public sealed record MeasuredMachine(double CoreSpeed, double CryptoSpeed, double Uncertainty, IReadOnlyDictionary<string, double> Speeds)
    : MachineFactors(CoreSpeed, CryptoSpeed, Uncertainty);
