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

    [Fact]
    public void Writes_that_wait_for_a_busy_merge_are_not_blamed_on_the_disk() => Assert.Null(
        (Run(true, 0.4, 0.3) with { DiskShare = 0.9, Thread = new ThreadUse("validator-container-1", "rocksdb:low", 1) }).Warning);

    [Theory]
    [InlineData(true, 1.01, 0.85)]
    [InlineData(true, 0.3, 0.4)]
    [InlineData(false, 0.5, 0.95)]
    public void A_full_budget_a_limit_in_the_nodes_or_a_sustained_load_is_a_result(bool isOverloaded, double budget, double machine) =>
        Assert.Null(Run(isOverloaded, budget, machine).Warning);

    [Theory]
    [InlineData(0.7, 0.95, true)]
    [InlineData(3, 0.95, false)]
    public void Only_a_run_that_asked_too_much_of_the_machine_needs_a_larger_slowdown(double budget, double machine, bool needs) =>
        Assert.Equal(needs, Run(isOverloaded: true, budget, machine).Warning?.NeedsLargerSlowdown);

    [Theory]
    [InlineData(false, "had no control groups")]
    [InlineData(true, "Use a longer `duration`")]
    public void A_thread_that_got_more_than_a_core_makes_a_run_void(bool hasQuotas, string cause)
    {
        VoidRun run = Run(isOverloaded: false, 0.5, 0.3) with { HasQuotas = hasQuotas, Thread = new("validators", "log writer", 1.2) };

        Assert.StartsWith("The thread `log writer` of validators used 120 %", run.Warning?.Text, StringComparison.Ordinal);
        Assert.Contains(cause, run.Warning?.Text, StringComparison.Ordinal);
        Assert.Null((run with { Thread = run.Thread! with { Share = 1.02 } }).Warning);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_full_budget_that_is_too_small_asks_for_a_slowdown_at_which_it_is_not(double use)
    {
        Warning? warning = Slowed(200 * VoidRun.CoresMin, slowdown: 400, use).Warning;

        Assert.EndsWith("too small to enforce. Use a --slowdown of at most 200.", warning?.Text, StringComparison.Ordinal);
        Assert.False(warning?.NeedsLargerSlowdown);
        Assert.Null(Slowed(200 * VoidRun.CoresMin, slowdown: 200, use: 1).Warning);
    }

    [Theory]
    [InlineData(0.25, 400, 0.3)]
    [InlineData(1, 115, 1)]
    [InlineData(6, 60, 1)]
    public void A_small_budget_with_room_or_a_whole_core_at_a_usual_slowdown_is_a_result(double cores, double slowdown, double use) =>
        Assert.Null(Slowed(cores, slowdown, use).Warning);

    private static VoidRun Slowed(double cores, double slowdown, double use)
    {
        VoidRun run = Run(isOverloaded: true, use, machine: 0.1);
        return run with { Slowdown = slowdown, HasQuotas = true, CoreBudgets = [(run.Budget, cores / slowdown)] };
    }

    private static VoidRun Run(bool isOverloaded, double budget, double machine) =>
        new(isOverloaded, new Bottleneck("cpu", "business-container-1", budget)) { MachineShare = machine };
}
