using System.Diagnostics;
using System.Globalization;
using Aurigraph.Benchmarks.Crashes;

namespace Aurigraph.Benchmarks.Learning;

/// <summary>The folder that keeps all that a study did. Its file study.txt has each command and figure, with the time. Its folder
/// <c>ledger</c> has the measurements, as <c>aurigraph-sim accuracy</c> reads them.</summary>
internal sealed class StudyFolder
{
    private static readonly TimeSpan CommandDeadline = TimeSpan.FromMinutes(15);

    private readonly string _program;
    private readonly string _folder;
    private (long Stolen, long All) _ticks = Ticks();

    private StudyFolder(string program, string folder, int seed)
    {
        (_program, _folder, Seed) = (program, folder, seed);
        Directory.CreateDirectory(this[$"ledger/{Learned}"]);
    }

    /// <summary>Decides the order of the loads, and the arrivals.</summary>
    public int Seed { get; }

    /// <summary>Where the ledger has the scenarios and costs. Each seed has its own place, so that ledgers can be joined.</summary>
    public string Learned => $"learned/seed-{Seed}";

    public string this[string name] => Path.Combine(_folder, name);

    /// <summary>Runs a study in the new folder NAME-SEED, and then records the errors of its ledger. An earlier study is never
    /// overwritten.</summary>
    /// <param name="name">The name of the study.</param>
    /// <param name="arguments">PROGRAM FOLDER [--seed N].</param>
    /// <param name="programs">The programs that the study needs on PATH.</param>
    /// <param name="study">Fills the folder.</param>
    /// <returns>The exit code: 0 whatever the errors are, 2 if the study cannot start.</returns>
    public static async Task<int> ConductAsync(string name, string[] arguments, string[] programs, Func<StudyFolder, Task> study)
    {
        if (arguments is not [var program, var parent, .. var options] || !IsSeed(options))
            return await RefuseAsync($"Usage: learn-{name} PROGRAM FOLDER [--seed N]");
        if (!File.Exists(program))
            return await RefuseAsync($"There is no file {program}. Name the executable aurigraph-sim.");
        if (programs.FirstOrDefault(p => ProgramOnPath.Find(p) is null) is { } missing)
            return await RefuseAsync($"There is no program named {missing} on PATH. Install it.");
        int seed = StudyOptions.Number(options, "--seed", 1);
        string path = Path.GetFullPath(Path.Combine(parent, $"{name}-{seed}"));
        if (Directory.Exists(path))
            return await RefuseAsync($"{path} has an earlier study. Remove it, or choose another seed or folder.");

        var folder = new StudyFolder(Path.GetFullPath(program), path, seed);
        await study(folder);
        Console.Write(await folder.RunAsync("accuracy", "accuracy", "ledger", "--record"));
        return 0;
    }

    /// <summary>A time as <c>--from</c> and <c>--to</c> take it.</summary>
    public static string TextOf(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    public static IEnumerable<string> Sets(IEnumerable<string> overrides) => overrides.SelectMany(o => (string[])["--set", o]);

    /// <summary>Loads at equal distances from the lowest to the highest, in the order of the seed.</summary>
    public double[] Loads(double lowest, double highest, int count)
    {
        double[] loads = [.. Enumerable.Range(0, count).Select(i => Math.Round(lowest + ((highest - lowest) * i / (count - 1))))];
        new Random(Seed).Shuffle(loads);
        return loads;
    }

    /// <summary>Adds a line, with the share of CPU time that a hypervisor has withheld since the last one.</summary>
    public void Note(string text)
    {
        (long stolen, long all) = Ticks();
        string line = $"{TextOf(DateTimeOffset.UtcNow)} steal {100 * (stolen - _ticks.Stolen) / Math.Max(1, all - _ticks.All),2} % {text}";
        _ticks = (stolen, all);
        Console.WriteLine(line);
        File.AppendAllText(this["study.txt"], line + "\n");
    }

    /// <summary>Writes a table of held-out measurements to the ledger. The errors of a table are averaged, so each has one
    /// metric.</summary>
    public Task WriteTableAsync(string name, IEnumerable<StudyRow> rows) => File.WriteAllLinesAsync(this[$"ledger/{name}.csv"],
    [
        "row,scenario,set,metric,measured,unit,use,source,note",
        .. rows.Select(r => $"{r.Name}-seed-{Seed},{r.Scenario},\"{string.Join("; ", r.Overrides)}\",{r.Metric},{r.Measured:0.####}," +
            $"{r.Unit},held-out,live run of {r.System} on {Environment.ProcessorCount} cores,{r.Note}"),
    ]);

    /// <summary>Runs the program here, keeps what it prints in NAME.log, and returns its standard output.</summary>
    /// <exception cref="InvalidOperationException">It failed, or was killed at its deadline.</exception>
    public async Task<string> RunAsync(string name, params string[] arguments)
    {
        Note($"aurigraph-sim {string.Join(' ', arguments.Select(a => a.AsSpan().ContainsAny(" [{") ? $"'{a}'" : a))}");
        using Process process = Process.Start(new ProcessStartInfo(_program, arguments)
        {
            WorkingDirectory = _folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        using var deadline = new CancellationTokenSource(CommandDeadline);
        await using CancellationTokenRegistration killing = deadline.Token.Register(() => process.Kill(entireProcessTree: true));
        string[] said = await Task.WhenAll(
            process.StandardError.ReadToEndAsync(CancellationToken.None), process.StandardOutput.ReadToEndAsync(CancellationToken.None));
        await process.WaitForExitAsync(CancellationToken.None);
        string log = this[$"{name}.log"];
        await File.WriteAllTextAsync(log, string.Concat(said), CancellationToken.None);
        return process.ExitCode == 0 ? said[1]
            : throw new InvalidOperationException($"aurigraph-sim {arguments[0]} ended with exit code {process.ExitCode}; see {log}.");
    }

    private static bool IsSeed(string[] options) =>
        options is [] || (options is ["--seed", var seed] && int.TryParse(seed, CultureInfo.InvariantCulture, out _));

    private static async Task<int> RefuseAsync(string why)
    {
        await Console.Error.WriteLineAsync(why);
        return 2;
    }

    private static (long Stolen, long All) Ticks()
    {
        if (!OperatingSystem.IsLinux())
            return (0, 0);
        long[] ticks = [.. File.ReadLines("/proc/stat").First().Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..9]
            .Select(field => long.Parse(field, CultureInfo.InvariantCulture))];
        return (ticks[^1], ticks.Sum());
    }
}
