using System.ComponentModel;
using System.Diagnostics;
using Aurigraph.Fuzzing;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Processes;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Has further processes of this program execute the <see cref="CallSample"/> of its application, and compares them.</summary>
internal static class OtherProcesses
{
    /// <summary>The option of <c>fuzz</c> with which a process prints the sample instead of running seeds.</summary>
    public const string Option = "--print-sample";

    /// <summary>A collection of two items has the same order in all of them once in 128 times.</summary>
    private const int Processes = 8;

    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(1);

    /// <summary>Returns the result with the first difference, or with a warning if the processes could not be compared.</summary>
    public static CampaignResult Compare(CampaignResult result, CancellationToken cancellation)
    {
        try
        {
            string[] first = Sample(cancellation);
            for (int compared = 1; compared < Processes; compared++)
            {
                if (CallSample.Difference(first, Sample(cancellation)) is { } difference)
                    return result with { BetweenProcesses = difference };
            }
            return result;
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            return result;
        }
        catch (Exception problem) when (problem is Win32Exception or InvalidOperationException or OperationCanceledException)
        {
            string cause = problem is OperationCanceledException ? "it took more than a minute" : problem.Message.TrimEnd('.');
            return result.With([new Warning("application.not-compared",
                $"A second process of this program could not execute a sample of calls: {cause}. So it is unknown whether real nodes "
                + "get the same results.")]);
        }
    }

    /// <summary>Repeats this process's own command line, because a program may have arguments that choose its application.</summary>
    private static string[] Sample(CancellationToken cancellation)
    {
        ProgramCommand command = ThisProgram.Command;
        List<string> arguments = [.. Environment.GetCommandLineArgs().Skip(1)];
        arguments.Insert(arguments.IndexOf("fuzz") + 1, Option);
        var start = new ProcessStartInfo(command.Executable, [.. command.Arguments, .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        using var wait = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        wait.CancelAfter(WaitMax);
        using Process process = Process.Start(start)!;
        using CancellationTokenRegistration stop = wait.Token.Register(process.Kill);
        (string output, string errors) = process.ReadAllText();
        process.WaitForExit();
        wait.Token.ThrowIfCancellationRequested();
        return process.ExitCode == ExitCode.Done ? output.Split(Environment.NewLine)
            : throw new InvalidOperationException($"it ended with code {process.ExitCode}: {errors.Split('\n')[0].Trim()}");
    }
}
