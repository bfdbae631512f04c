namespace Aurigraph.Experiment;

/// <summary>How the target differs from the machine of the cost table. The costs of an experiment are already divided by these
/// speeds.</summary>
/// <param name="CoreSpeed">Speed of everything except signature checks, relative to the table's machine.</param>
/// <param name="CryptoSpeed">Speed of signature checks, relative to the table's machine.</param>
/// <param name="Uncertainty">Relative uncertainty of the speeds, which is added to that of the table.</param>
public record MachineFactors(double CoreSpeed, double CryptoSpeed, double Uncertainty);
