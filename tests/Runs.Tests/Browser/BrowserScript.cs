using System.ComponentModel;
using System.Diagnostics;

namespace Aurigraph.Runs.Tests.Browser;

/// <summary>Runs the scripts of tests/Browser, which drive headless Chromium with Playwright.</summary>
internal static class BrowserScript
{
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(4);
    private static readonly string Folder = Path.Combine(RepositoryFolder.Root, "tests", "Browser");
    private static readonly Lazy<string?> Missing = new(FindMissing);

    /// <summary>Why the scripts cannot run here; null if they can.</summary>
    public static string? Obstacle => Missing.Value;

    /// <summary>Runs a script for a page, and fails with its output if one of its tests fails. The script gets the variables in its
    /// environment.</summary>
    public static void Run(string script, Uri page, params (string Name, string Value)[] variables)
    {
        (int code, string output) = Execute("node", ["--test", "--test-reporter=spec", script],
            [("BROWSER_PROGRAM", ProgramOnPath.Chromium!), ("PAGE_ADDRESS", page.AbsoluteUri), .. variables]);
        Assert.True(code == 0, output);
    }

    private static string? FindMissing()
    {
        if (Obstacles.First(Need.Chromium, "node", "npm") is { } missing)
            return missing;
        if (Directory.Exists(Path.Combine(Folder, "node_modules", "playwright-core")))
            return null;
        (int code, string output) = Execute("npm", ["ci", "--no-audit", "--no-fund"]);
        return code == 0 ? null : $"npm cannot install Playwright: {output}";
    }

    private static (int Code, string Output) Execute(string program, string[] arguments, params (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = Folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach ((string name, string value) in variables)
            start.Environment[name] = value;
        using Process process = Process.Start(start) ?? throw new Win32Exception($"{program} does not start.");
        Task<string> output = process.StandardOutput.ReadToEndAsync();
        Task<string> errors = process.StandardError.ReadToEndAsync();
        if (!process.WaitForExit(Deadline))
        {
            process.Kill(entireProcessTree: true);
            return (-1, $"{program} took more than {Deadline}.");
        }
        return (process.ExitCode, output.Result + errors.Result);
    }
}
