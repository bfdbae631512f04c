using Aurigraph.Measurement;
using Aurigraph.Testbed.Emulation;

namespace Aurigraph.Testbed.Tests.Emulation;

public sealed class VoidRunTests
{
    [Theory]
    [InlineData(true, 0.7, 0.95, 0, 0, "This machine was the limit")]
    [InlineData(true, 0.92, 0.99, 0, 0, "This machine was the limit")]
    [InlineData(true, 0.4, 0.3, 0.9, 0, "The disk of this machine")]
    [InlineData(false, 0.4, 0.3, 0, 0.2, "The load driver")]
    [InlineData(false, 3, 0.3, 0, 0, "was not enforced")]
    public void A_run_is_void_if_its_budgets_did_not_decide_it(
        bool isOverloaded, double budget, double machine, double disk, double unsent, string reason) =>
        Assert.Contains(reason, (Run(isOverloaded, budget, machine) with { DiskShare = disk, UnsentShare = unsent }).Warning?.Text,
            StringComparison.Ordinal);

    [Theory]
    [InlineData(true, 1.01, 0.85)]
    [InlineData(true, 0.3, 0.4)]
    [InlineData(false, 0.5, 0.95)]
    public void A_full_budget_a_limit_in_the_nodes_or_a_sustained_load_is_a_result(bool isOverloaded, double budget, double machine) =>
        Assert.Null(Run(isOverloaded, budget, machine).Warning);

    private static VoidRun Run(bool isOverloaded, double budget, double machine) =>
        new(isOverloaded, new Bottleneck("cpu", "business-container-1", budget)) { MachineShare = machine };
}
