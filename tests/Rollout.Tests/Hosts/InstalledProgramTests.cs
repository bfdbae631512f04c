using System.Runtime.Versioning;
using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Hosts;

[SupportedOSPlatform("linux")]
public sealed class InstalledProgramTests
{
    private const string Program = "/opt/tool/aurigraph-sim";

    [RequiresTheory(Need.Linux, "numfmt")]
    [InlineData(Program)]
    [InlineData("/opt/tool")]
    public async Task Start_refuses_a_program_that_the_users_of_the_units_cannot_run(string closed)
    {
        using var machine = new PretendMachine();
        Directory.CreateDirectory(machine["/opt/tool"]);
        Directory.CreateDirectory(machine["/usr/local/bin"]);
        await File.WriteAllTextAsync(machine[Program], "");
        File.CreateSymbolicLink(machine["/usr/local/bin/aurigraph-sim"], machine[Program]);
        await Tool.RunAsync("chmod", machine[""], "-R", "755", ".");
        File.SetUnixFileMode(machine[closed], File.GetUnixFileMode(machine[closed]) & ~UnixFileMode.OtherExecute);

        await machine.RefusesAsync(TwoHosts.Text, "a", "systemd", $"chmod o+rx {closed},");

        await Tool.RunAsync("chmod", machine[""], "o+rx", machine[closed]);
        await machine.StartsAsync(TwoHosts.Text, "a", "systemd");
    }
}
