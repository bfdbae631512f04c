using System.ComponentModel;
using System.Diagnostics;

namespace Aurigraph.Testbed.Budgets;

/// <summary>Asks systemd about its units.</summary>
internal static class Systemd
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>Whether systemd runs this machine or container, by the test of sd_booted(3).</summary>
    public static bool IsRunning => Directory.Exists("/run/systemd/system");

    /// <summary>Whether a unit has <c>Delegate=yes</c>. Only newer versions of systemd also mark its group, so this asks.</summary>
    /// <param name="unit">Its name.</param>
    /// <param name="isOfUser">Whether it is a unit of the user's own systemd.</param>
    /// <exception cref="IOException">systemd does not answer.</exception>
    public static bool Delegates(string unit, bool isOfUser)
    {
        var start = new ProcessStartInfo("systemctl", [isOfUser ? "--user" : "--system", "show", "--property=Delegate", "--", unit])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        try
        {
            ProcessTextOutput answer = Process.RunAndCaptureText(start, Patience);
            return answer.ExitStatus.ExitCode == 0
                ? answer.StandardOutput.Trim() is "Delegate=yes"
                : throw new IOException($"systemctl cannot say whether {unit} is delegated: {answer.StandardError.Split('\n')[0]}");
        }
        catch (TimeoutException problem)
        {
            throw new IOException($"systemctl did not say in time whether {unit} is delegated", problem);
        }
        catch (Win32Exception problem)
        {
            throw new IOException($"systemctl cannot be started to ask whether {unit} is delegated", problem);
        }
    }
}
