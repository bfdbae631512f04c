using Aurigraph.Testbed.Budgets;

namespace Aurigraph.Testbed.Tests.Budgets;

public sealed class OwnGroupTests
{
    private const string User = "user.slice/user-1000.slice/user@1000.service";

    [Theory]
    [InlineData($"/{User}/app.slice/run-user.scope", true, $"{User}/app.slice/run-user.scope")]
    [InlineData($"/{User}/app.slice/run-user.scope/aurigraph-outside", true, $"{User}/app.slice/run-user.scope")]
    [InlineData("/system.slice/worker.service", true, "system.slice/worker.service")]
    [InlineData("/system.slice/worker.service/main", true, "system.slice/worker.service/main")]
    [InlineData("/", false, "")]
    [InlineData("/jobs/7", false, "jobs/7")]
    public void A_group_is_ours_if_it_is_delegated_or_systemd_has_no_part_in_it(string path, bool hasSystemd, string own) =>
        Assert.Equal(own, OwnGroup.Find(["1:name=other:/elsewhere", $"0::{path}"], hasSystemd, Delegates));

    [Theory]
    [InlineData("/user.slice/user-0.slice/session-3.scope", true, "session-3.scope")]
    [InlineData($"/{User}/app.slice/terminal.scope", true, "terminal.scope")]
    [InlineData($"/{User}/app.slice", true, "app.slice")]
    [InlineData("/", true, "/")]
    [InlineData("/system.slice/worker.service", false, "worker.service")]
    public void A_group_of_systemd_is_refused_whoever_may_write_to_it(string path, bool hasSystemd, string named) =>
        Assert.Equal($"systemd has not delegated the control group {named}",
            Assert.Throws<IOException>(() => OwnGroup.Find([$"0::{path}"], hasSystemd, Delegates)).Message);

    [Theory]
    [InlineData("0::/../other")]
    [InlineData("1:cpu:/")]
    public void A_group_that_is_not_in_the_mounted_hierarchy_is_refused(string membership) =>
        Assert.Throws<IOException>(() => OwnGroup.Find([membership], hasSystemd: false, Delegates));

    private static bool Delegates(string unit, bool isOfUser) =>
        (unit, isOfUser) is ("run-user.scope", true) or ("worker.service" or "user@1000.service", false);
}
