using System.Globalization;
using Aurigraph.CommandLine.Tests.Running;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>The folder that keeps all that a study did. Its file study.txt has each command and figure, with the time.</summary>
internal sealed class StudyFolder
{
    public const string Variable = "AURIGRAPH_LEARNING_STUDY";

    private static readonly TimeSpan CommandDeadline = TimeSpan.FromMinutes(15);

    private readonly ITestOutputHelper _output;
    private (long Stolen, long All) _ticks = Ticks();

    /// <summary>Creates the folder NAME-SEED below <see cref="Root"/>. An earlier study is never overwritten.</summary>
    public StudyFolder(string name, ITestOutputHelper output)
    {
        _output = output;
        Folder = Path.GetFullPath(Path.Combine(Root!, $"{name}-{Seed}"));
        Assert.False(Directory.Exists(Folder), $"{Folder} has an earlier study. Remove it, or choose another seed or folder.");
        Directory.CreateDirectory(Folder);
    }

    /// <summary>Null unless studies were asked for.</summary>
    public static string? Root => Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } folder ? folder : null;

    /// <summary>Decides the order of the loads, and the arrivals.</summary>
    public static int Seed => int.Parse(Environment.GetEnvironmentVariable("AURIGRAPH_LEARNING_SEED") ?? "1", CultureInfo.InvariantCulture);

    public string Folder { get; }

    public string this[string name] => Path.Combine(Folder, name);

    /// <summary>A time as <c>--from</c> and <c>--to</c> take it.</summary>
    public static string TextOf(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Loads at equal distances from the lowest to the highest, in the order of the seed.</summary>
    public static double[] Loads(double lowest, double highest, int count)
    {
        double[] loads = [.. Enumerable.Range(0, count).Select(i => Math.Round(lowest + ((highest - lowest) * i / (count - 1))))];
        new Random(Seed).Shuffle(loads);
        return loads;
    }

    public static IEnumerable<string> Sets(IEnumerable<string> overrides) => overrides.SelectMany(o => (string[])["--set", o]);

    /// <summary>Adds a line, with the share of CPU time that a hypervisor has withheld since the last one.</summary>
    public void Note(string text)
    {
        (long stolen, long all) = Ticks();
        string line = $"{TextOf(DateTimeOffset.UtcNow)} steal {100 * (stolen - _ticks.Stolen) / Math.Max(1, all - _ticks.All),2} % {text}";
        _ticks = (stolen, all);
        _output.WriteLine(line);
        File.AppendAllText(this["study.txt"], line + "\n");
    }

    /// <summary>Runs the command here, keeps what it prints in NAME.log, and asserts that it succeeds.</summary>
    public async Task<CommandOutcome> RunAsync(string name, params string[] arguments)
    {
        Note($"aurigraph-sim {string.Join(' ', arguments.Select(a => a.AsSpan().ContainsAny(" [{") ? $"'{a}'" : a))}");
        using var process = CommandProcess.Start(Folder, arguments);
        CommandOutcome outcome = await process.EndAsync(CommandDeadline);
        await File.WriteAllTextAsync(this[$"{name}.log"], outcome.Error + outcome.Output);
        return outcome.Exits(0);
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
