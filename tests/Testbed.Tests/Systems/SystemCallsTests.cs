using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Tests.Systems;

public sealed class SystemCallsTests
{
    [Theory]
    [InlineData("Max processes   10  10  processes\nMax open files            1024                 524288               files\n", 1024L)]
    [InlineData("Max open files            unlimited            unlimited            files\n", null)]
    [InlineData("", null)]
    public void The_limit_of_open_files_is_the_soft_one(string limits, long? files) => Assert.Equal(files, LinuxCalls.OpenFiles(limits));

    [Fact]
    public void On_Windows_containers_get_no_groups_and_a_warning_says_so()
    {
        Deployment deployment = ScenarioReader.ReadText(ScenarioFolder.Alone, "alone.yaml").Experiment!.Deployment;

        using var budgets = new ContainerBudgets(deployment, 1, isolated: true, machineCores: 1_000, new WindowsCalls());

        Assert.Empty(budgets.Folders);
        Assert.Equal(budgets.Failure, Assert.Single(budgets.Warnings));
        Assert.Equal("live.budgets-not-enforced", budgets.Warnings[0].Code);
        Assert.Equal("The core and memory limits of containers are not enforced: only Linux has control groups. For limits, run on Linux.",
            budgets.Warnings[0].Text);
    }

    [Fact]
    public void Windows_uses_nothing_of_Linux_even_where_that_exists()
    {
        var windows = new WindowsCalls();

        Assert.Empty(windows.DetachedShell);
        Assert.Null(windows.ReadTicks());
        Assert.Null(windows.ReadOpenFilesLimit());
        Assert.Equal((false, false, false), (windows.CanFreeze, windows.CanUncache, windows.BindToCore(0)));
    }

    [Fact]
    public void The_testbed_and_calibration_call_the_system_only_through_these_classes()
    {
        string[] marks = ["LibraryImport", "DllImport", "\"/proc/", "\"/sys/", "\"/bin/"];

        IEnumerable<string> callers = RepositoryFolder.Files("engine/Tools/Testbed", "*.cs")
            .Concat(RepositoryFolder.Files("engine/Tools/Calibration", "*.cs"))
            .Where(file => marks.Any(mark => File.ReadAllText(RepositoryFolder.PathOf(file)).Contains(mark, StringComparison.Ordinal)));

        // Only LinuxCalls leads to the first.
        Assert.Equal(["ControlGroups.cs", "LinuxCalls.cs", "UnixCalls.cs"],
            callers.Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal));
    }
}
