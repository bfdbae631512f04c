using System.ComponentModel;
using System.Diagnostics;

namespace Aurigraph.Testbed.Processes;

/// <summary>Has a build from source precompiled before its first live node starts. Such a build leaves this out, because a simulation
/// gains less than it costs; see Precompile.targets. A published or installed program needs nothing.</summary>
public static class MachineCode
{
    /// <summary>The build writes this file beside the program, and deletes it once it has precompiled. Its two lines are the paths of
    /// <c>dotnet</c> and of the project.</summary>
    internal const string OfferName = "precompile.later";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan LockPause = TimeSpan.FromMilliseconds(200);

    /// <summary>Precompiles the program if its build has offered that. A failure is reported, and costs only speed.</summary>
    /// <param name="say">Receives lines for the user.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="OperationCanceledException">The caller cancelled.</exception>
    public static void Ensure(Action<string> say, CancellationToken cancellation) => Ensure(AppContext.BaseDirectory, say, cancellation);

    /// <summary>The same for the program in a folder.</summary>
    internal static void Ensure(string folder, Action<string> say, CancellationToken cancellation)
    {
        string offer = Path.Combine(folder, OfferName);
        if (!File.Exists(offer))
            return;
        say("Precompiling the program for live nodes. This happens once, and takes about a minute.");
        string? failure;
        try
        {
            // Nodes that are started by hand come here at the same time. The first does the work.
            using FileStream turn = AwaitTurn(Path.Combine(folder, "precompile.lock"), cancellation);
            failure = File.Exists(offer) && File.ReadAllLines(offer) is [var dotnet, var project]
                ? Precompile(dotnet, project, cancellation) : null;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or Win32Exception)
        {
            failure = problem.Message;
        }
        if (failure is not null)
            say($"The program could not be precompiled, so nodes take more CPU time while they start: {failure}");
    }

    private static FileStream AwaitTurn(string file, CancellationToken cancellation)
    {
        long began = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                return new FileStream(file, FileMode.OpenOrCreate, FileAccess.Read, FileShare.None);
            }
            catch (IOException) when (File.Exists(file) && Stopwatch.GetElapsedTime(began) < Patience)
            {
                cancellation.WaitHandle.WaitOne(LockPause);
                cancellation.ThrowIfCancellationRequested();
            }
        }
    }

    /// <summary>Returns why it failed, or null if it succeeded.</summary>
    private static string? Precompile(string dotnet, string project, CancellationToken cancellation)
    {
        var start = new ProcessStartInfo(dotnet,
            ["msbuild", project, "-restore", "-t:UsePrecompiledAssemblies", "-p:Configuration=Release", "-p:Precompile=true",
                "-warnAsError:MSB3073", "-verbosity:quiet", "-nologo", "-nodeReuse:false"])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            WorkingDirectory = Path.GetDirectoryName(project),
        };
        using Process build = Process.Start(start)!;
        using CancellationTokenRegistration stop = cancellation.Register(() => build.Kill(entireProcessTree: true));
        Task<string> output = build.StandardOutput.ReadToEndAsync(CancellationToken.None);
        if (!build.WaitForExit(Patience))
        {
            build.Kill(entireProcessTree: true);
            return $"it took more than {Patience.TotalMinutes} minutes.";
        }
        cancellation.ThrowIfCancellationRequested();
        return build.ExitCode == 0 ? null : output.GetAwaiter().GetResult().Trim().Split('\n')[0];
    }
}
