using System.Diagnostics;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Processes;

/// <summary>Cleans up after a live run whose own process was killed and could not. It is a shell that waits on a pipe from the run, which
/// ends when the run dies. Windows has none.</summary>
internal sealed class Janitor : IDisposable
{
    // The first argument is the folder to delete, and the second a process to kill; both may be empty. The others are control groups,
    // which must be empty to be removed.
    // The pause lets nodes outside of control groups end: they do when their standard input does.
    private const string Script = """
        exec >/dev/null 2>&1
        trap '' HUP INT QUIT TERM
        read -r _
        folder=$1
        [ -z "$2" ] || kill -KILL "$2"
        shift 2
        for group; do xargs kill -KILL < "$group/cgroup.procs"; done
        for _ in 1 2 3 4 5; do
          sleep 1
          for group; do rmdir -- "$group"/*/*/ "$group"/*/ "$group"; done
          [ -z "$folder" ] || rm -rf -- "$folder"
        done
        """;

    private readonly Process? _shell;

    /// <summary>Starts to wait.</summary>
    /// <param name="folder">The folder of the run; null if it is to be kept.</param>
    /// <param name="groups">The folders of the run's control groups.</param>
    /// <param name="process">A process that must not outlive the run; null for none.</param>
    public Janitor(string? folder, IEnumerable<string> groups, int? process = null)
    {
        if (SystemCalls.Current.DetachedShell is not [_, ..] shell)
            return;
        string[] arguments = [folder ?? "", FormattableString.Invariant($"{process}"), .. groups];
        _shell = Process.Start(new ProcessStartInfo(shell[0], [.. shell.Skip(1), "-c", Script, "janitor", .. arguments])
        {
            RedirectStandardInput = true,
            UseShellExecute = false,
        });
    }

    /// <summary>Has the janitor clean up now, and waits the few seconds that it takes.</summary>
    public void CleanUp()
    {
        _shell?.StandardInput.Close();
        _shell?.WaitForExit();
    }

    /// <summary>Dismisses the janitor: the run cleans up itself.</summary>
    public void Dispose()
    {
        _shell?.Kill();
        _shell?.WaitForExit();
        _shell?.Dispose();
    }
}
