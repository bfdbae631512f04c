using System.ComponentModel;
using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Comparison.Builds;
using Aurigraph.Runs;
using Aurigraph.Testbed.Processes;
using Aurigraph.Testbed.Speed;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Builds;

/// <summary>Has a build make one live run with its own command <c>run</c>, so that it uses its own runtime settings, application and load
/// driver. This process only samples the speed of the machine, in the same way for every build.</summary>
/// <param name="command">Starts the build.</param>
/// <param name="name">What messages call it.</param>
/// <param name="scenario">The scenario.</param>
/// <param name="folder">A new folder for the run, which is deleted afterwards.</param>
internal sealed class BuildProcess(ProgramCommand command, string name, LoadedScenario scenario, string folder)
{
    private const int LinesKept = 8;

    /// <summary>A run that fails a threshold of its scenario has still measured everything.</summary>
    private const int ThresholdFailed = 3;

    private readonly ExperimentDefinition _experiment = scenario.Experiment;
    private readonly RunFolder _nodes = new(Path.Combine(folder, "nodes"));
    private readonly string _results = Path.Combine(folder, "results");

    /// <summary>Runs the scenario once, and waits for its end.</summary>
    /// <exception cref="BuildRunException">The run gave no result, or violated safety.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public BuildRun Measure(bool isOfThisBuild, CancellationToken cancellation)
    {
        using Process process = Start();
        // A run that is killed has its own janitor, which ends its nodes.
        using var janitor = new Janitor(folder, [], process.Id);
        using CancellationTokenRegistration stop = cancellation.Register(janitor.CleanUp);
        Task<string[]> errors = Task.Run(() => Lines(process.StandardError).TakeLast(LinesKept).ToArray(), CancellationToken.None);
        MachineSpeed? speed = Watch(process);
        cancellation.ThrowIfCancellationRequested();
        try
        {
            return new BuildRun(isOfThisBuild, Summary(process.ExitCode, errors.GetAwaiter().GetResult()), speed);
        }
        finally
        {
            new RunFolder(folder).Clear(failure: null);
        }
    }

    private Process Start()
    {
        string[] arguments =
        [
            .. command.Arguments, "run", scenario.File, "--live", "--stream", "--force", "--no-history", "--out", _results,
            "--keep", _nodes.Root, .. scenario.Overrides.SelectMany(change => (string[])["--set", change]),
        ];
        var start = new ProcessStartInfo(command.Executable, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception problem)
        {
            string cause = new Win32Exception(problem.NativeErrorCode).Message;
            throw new BuildRunException($"{name} cannot be started: {cause}. Name the executable of the other build.", problem);
        }
    }

    /// <summary>Waits for the end of the run. Its first line of figures comes one second after the start of the load.</summary>
    private MachineSpeed? Watch(Process process)
    {
        _ = Lines(process.StandardOutput).FirstOrDefault(line => line.StartsWith('{'));
        VirtualTime start = MonotonicClock.Instance.Now - Duration.FromSeconds(1);
        using var sampler = new SpeedSampler(start, _experiment.LoadTime);
        process.StandardOutput.BaseStream.CopyTo(Stream.Null);
        process.WaitForExit();
        return MachineSpeed.Of(sampler.Stop(), _experiment.Warmup, _experiment.LoadTime);
    }

    private static IEnumerable<string> Lines(StreamReader reader)
    {
        while (reader.ReadLine() is { } line)
            yield return line;
    }

    private ResultFile Summary(int code, string[] output)
    {
        string file = Path.Combine(_results, _experiment.Name, "summary.json");
        if (code is 0 or ThresholdFailed && File.Exists(file))
            return ResultFile.Read(file);
        throw new BuildRunException(FormattableString.Invariant($"{name} gave no result that can be compared (exit code {code}). ")
            + "Check that it can run this scenario with `run --live`.") { ExitCode = code, Output = output };
    }
}
