using System.Diagnostics;
using Aurigraph.Reports.Comparison.Builds;
using Aurigraph.Runs;
using Aurigraph.Testbed.Processes;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Builds;

/// <summary>Runs a scenario live with this build and another in turn. The build that goes first changes with each pair, so that a steady
/// drift of the machine favours neither.</summary>
/// <param name="scenario">The scenario, which both builds read from its file.</param>
/// <param name="output">The folder in which the runs keep their files while they last.</param>
/// <param name="say">Receives a line for each run.</param>
public sealed class BuildTurns(LoadedScenario scenario, string output, Action<string> say)
{
    /// <summary>Fewer pairs give no interval.</summary>
    public const int PairsMin = 2;

    /// <summary>The most pairs of one comparison.</summary>
    public const int PairsMax = 1_000;

    private const int UsualPairsMin = 3;

    private static readonly TimeSpan UsualTime = TimeSpan.FromMinutes(5);

    private readonly List<BuildRun> _runs = [];

    /// <summary>The runs of all pairs that are complete, also after an exception.</summary>
    public IReadOnlyList<BuildRun> Finished => _runs[..(_runs.Count / 2 * 2)];

    /// <summary>Makes the runs. Call it once.</summary>
    /// <param name="program">The other build: an executable, the name of one on the PATH, or an assembly for <c>dotnet</c>.</param>
    /// <param name="pairs">The number of pairs; null for as many as fit into five minutes, and at least three.</param>
    /// <param name="cancellation">Ends the current run.</param>
    /// <exception cref="BuildRunException">A run gave no result, or violated safety.</exception>
    /// <exception cref="OperationCanceledException">The runs were cancelled.</exception>
    public IReadOnlyList<BuildRun> Run(string program, int? pairs, CancellationToken cancellation)
    {
        ProgramCommand other = Path.GetExtension(program) is ".dll" ? new("dotnet", [program]) : new(Located(program), []);
        MachineCode.Ensure(say, cancellation);
        string folder = Path.GetFullPath(Path.Combine(output, FormattableString.Invariant($".against-{Environment.ProcessId}")));
        var spent = Stopwatch.StartNew();
        for (int done = 0; pairs is null ? HasTimeAfter(done, spent.Elapsed) : done < pairs; done++)
        {
            // The other build is the very first, so that one which cannot run costs no time.
            foreach (bool isOfThisBuild in (bool[])[done % 2 == 1, done % 2 == 0])
            {
                string name = isOfThisBuild ? "this build" : program;
                say($"Pair {NumberFormat.Count(done + 1)}: {name}.");
                var run = new BuildProcess(isOfThisBuild ? ThisProgram.Command : other, name, scenario, folder);
                _runs.Add(run.Measure(isOfThisBuild, cancellation));
            }
        }
        return Finished;
    }

    /// <summary>Only the clock decides. Going on until a difference looks clear would find one where there is none. The next pair may
    /// take a fifth longer than the others.</summary>
    internal static bool HasTimeAfter(int pairs, TimeSpan spent) =>
        pairs < UsualPairsMin || (pairs < PairsMax && spent / pairs * (pairs + 1.2) <= UsualTime);

    /// <summary>.NET would look for a relative name beside this program first, and so compare this build with itself.</summary>
    private static string Located(string program)
    {
        string[] folders = Path.GetFileName(program) == program
            ? [.. (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator), "."] : ["."];
        return folders.Select(folder => Path.GetFullPath(Path.Combine(folder, program))).FirstOrDefault(File.Exists)
            ?? throw new BuildRunException($"there is no program {program}; name the executable of the other build.");
    }
}
