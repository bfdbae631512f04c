using System.CommandLine;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Runs.Jobs;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options that say where the jobs of a command run.</summary>
internal sealed class JobOptions
{
    private const int SlotsMax = 256;

    private readonly ClusterOptions _member = new("any worker", Duration.FromSeconds(600));
    private readonly Option<string> _jobs = Jobs();

    private readonly Option<string> _cache = new("--cache")
    {
        Description = "Saves the result of each simulation in this folder, and reuses results that are already there. Default for " +
            "sweeps, for capacity studies and with --cluster: the folder .jobs among the results.",
        HelpName = "DIR",
    };

    private readonly Option<bool> _cluster =
        new("--cluster") { Description = $"Runs the simulations on workers that join this process; see `{ProgramName.Text} worker`." };

    private readonly Option<string> _listen = new("--listen")
    {
        Description = $"With --cluster: the address that workers join. Default: {ClusterAddress.Default}.",
        HelpName = "HOST:PORT",
    };

    /// <summary>Adds the options to a command.</summary>
    public JobOptions(Command command) => ArgumentReading.Declare(command, [_jobs, _cache, _cluster, _listen, .. _member.All], reading =>
    {
        Slots(reading, _jobs);
        _member.Check(reading);
        if (reading.Flag(_cluster) && reading.Text(_jobs) is not null)
            reading.Add(_jobs, $"with --cluster, only workers simulate; give --jobs to `{ProgramName.Text} worker`");
        foreach (Option option in _member.All.Prepend(_listen).Where(o => !reading.Flag(_cluster) && reading.Text(o) is not null))
            reading.Add(option, "it applies only to a cluster; add --cluster, or remove it");
    });

    /// <summary>Option for the number of jobs at a time.</summary>
    public static Option<string> Jobs() =>
        new("--jobs") { Description = $"Number of parallel simulations, 1 to {SlotsMax}. Default: one per processor.", HelpName = "N" };

    /// <summary>Reads the number of jobs at a time.</summary>
    public static int Slots(ArgumentReading reading, Option jobs) =>
        reading.Count(jobs, SlotsMax, Math.Min(SlotsMax, Environment.ProcessorCount));

    /// <summary>Reads valid options.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="results">The folder that holds the cache by default.</param>
    /// <param name="alwaysCaches">Whether the command also has a cache without a cluster.</param>
    public JobPlace Read(ParseResult parsed, string results, bool alwaysCaches = false)
    {
        var reading = new ArgumentReading(parsed.CommandResult);
        var display = new ProgressDisplay();
        bool isCluster = reading.Flag(_cluster);
        return new JobPlace(Slots(reading, _jobs),
            reading.Text(_cache) ?? (isCluster || alwaysCaches ? Path.Combine(results, CachingRunner.FolderName) : null),
            ClusterAddress.Read(_listen.Name, reading.Text(_listen) ?? ClusterAddress.Default),
            isCluster ? _member.Read(reading, display) : null, display);
    }
}
