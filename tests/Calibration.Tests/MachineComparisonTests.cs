namespace Aurigraph.Calibration.Tests;

public sealed class MachineComparisonTests
{
    private static readonly SortedDictionary<string, double> Equal = Speeds(1, 1, 1, 1);

    [Fact]
    public void The_machine_of_the_table_has_factors_of_1_and_the_smallest_uncertainty()
    {
        MeasuredMachine factors = MachineComparison.Factors(Equal, 0);
        Assert.Equal((1.0, 1.0, Calibrator.UncertaintyMin), (factors.CoreSpeed, factors.CryptoSpeed, factors.Uncertainty));
    }

    [Fact]
    public void The_core_factor_is_the_geometric_mean_of_the_kernels_without_crypto()
    {
        MeasuredMachine factors = MachineComparison.Factors(Speeds(1, 2, 4, 9), 0);
        Assert.Equal(2, factors.CoreSpeed, 1e-9);
        Assert.Equal(9, factors.CryptoSpeed, 1e-9);
    }

    [Fact]
    public void Disagreeing_kernels_and_noise_raise_the_uncertainty()
    {
        Assert.Equal(0.25, MachineComparison.Factors(Speeds(0.8, 1, 1.25, 1), 0.01).Uncertainty, 1e-9);
        Assert.Equal(0.3, MachineComparison.Factors(Equal, 0.3).Uncertainty, 1e-9);
    }

    [Theory]
    [InlineData("lookup")]
    [InlineData("verifyEd25519")]
    public void A_table_with_a_missing_kernel_is_rejected_with_its_name(string kernel)
    {
        SortedDictionary<string, double> table = new(Equal, StringComparer.Ordinal);
        table.Remove(kernel);
        Assert.Contains($"`{kernel}`",
            Assert.Throws<ArgumentException>(() => MachineComparison.Run(table, TimeSpan.Zero, _ => { }, default)).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Compared_with_a_table_of_half_its_speed_this_machine_is_twice_as_fast()
    {
        SortedDictionary<string, double> slower = Speeds(2, 0.2, 60, 100_000);
        SortedDictionary<string, List<double>> times = new(StringComparer.Ordinal);
        foreach ((string kernel, double time) in slower)
            times[kernel] = [.. Enumerable.Repeat(time / 2, 19), time * 50]; // Another program has delayed one sample.

        MeasuredMachine factors = MachineComparison.Compare(slower, times);

        Assert.Equal(2, factors.CoreSpeed, 1e-9);
        Assert.Equal(2, factors.CryptoSpeed, 1e-9);
    }

    [Fact]
    public void A_comparison_measures_every_kernel()
    {
        MeasuredMachine factors = MachineComparison.Run(Equal, TimeSpan.Zero, _ => { }, default);
        Assert.Equal(Equal.Keys, factors.Speeds.Select(s => s.Key));
        Assert.All(factors.Speeds, s => Assert.True(double.IsFinite(s.Value) && s.Value > 0, s.Key));
    }

    [Fact]
    public void A_comparison_can_be_cancelled() =>
        Assert.Throws<OperationCanceledException>(() =>
            MachineComparison.Run(Equal, TimeSpan.FromHours(1), _ => { }, new CancellationToken(canceled: true)));

    private static SortedDictionary<string, double> Speeds(double sha256, double copy, double lookup, double check) =>
        new(StringComparer.Ordinal)
    {
        ["sha256PerByte"] = sha256,
        ["copyPerByte"] = copy,
        ["lookup"] = lookup,
        ["verifyEd25519"] = check,
    };
}
