using System.Diagnostics;

namespace Aurigraph.Rollout.Tests.Running;

/// <summary>Runs programs of this machine.</summary>
internal static class Tool
{
    private static readonly TimeSpan Deadline = Stuck.After;

    /// <summary>Runs a program and returns its exit code and output.</summary>
    public static async Task<(int ExitCode, string Said)> RunAsync(string name, string folder, params string[] arguments)
    {
        var start = new ProcessStartInfo(ProgramOnPath.Find(name)!)
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        foreach (string argument in arguments)
            start.ArgumentList.Add(argument);
        using Process process = Process.Start(start)!;
        Task<string> output = process.StandardOutput.ReadToEndAsync(), error = process.StandardError.ReadToEndAsync();
        try
        {
            await process.WaitForExitAsync().WaitAsync(Deadline);
        }
        catch (TimeoutException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }
        return (process.ExitCode, $"{await output}{await error}");
    }
}
