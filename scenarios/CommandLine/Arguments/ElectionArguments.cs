using System.CommandLine;
using System.CommandLine.Parsing;
using Aurigraph.Simulation.Elections;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options of <c>elections</c>.</summary>
internal sealed class ElectionArguments
{
    private static readonly ElectionSettings Defaults = new();

    private readonly Option<string> _servers = Text("--servers", "N", "5",
        $"Number of members in the group, up to {ElectionSettings.ServersMax}.");
    private readonly Option<string> _alive = new("--alive")
    {
        HelpName = "N",
        Description = "Number of members that are up, at least a majority. Default: all but one.",
    };
    private readonly Option<string> _range = Text("--range", "MIN..MAX", "150ms..300ms",
        "Range of election timeouts. Each timeout is a uniform random sample from this range. The crash happens at a random time in [0, " +
        "MIN / 2] after the last heartbeat, which reaches all survivors at the same time.");
    private readonly Option<string> _oneWay = Text("--one-way", "TIME|uniform:MIN..MAX", "1.6ms",
        "One-way latency of messages, or a range from which each message gets a random latency.");
    private readonly Option<string> _voteDisk = Text("--vote-disk", "TIME", "10ms",
        "Time to write a vote to disk. Only after this time does a vote count and restart the voter's timer. This also applies to the " +
        "candidate's own vote. Requests for votes are sent at once.");
    private readonly Option<bool> _unequalLogs = new("--unequal-logs")
    {
        Description = "Survivor i, counted from 0, has i additional log entries, " +
            "so that only members with a sufficiently complete log can win.",
    };

    private readonly Option<bool> _freshTimers = new("--fresh-timers")
    {
        Description = "Starts without a leader: all timers start at time 0, and the time is measured from then until a server becomes " +
            "leader. Without this option, the time is measured from the crash until the last survivor receives the first heartbeat of " +
            "the new leader.",
    };

    private readonly Option<string> _preVote = Text("--pre-vote", "on|off", "off",
        "on: a server that times out first asks if it could win. Servers that heard the old leader within the shortest timeout refuse. " +
        "off: servers consider every request for a vote, even if they heard a leader recently.");

    private readonly Option<string> _trials = Text("--trials", "N", "1000",
        $"Number of trials, up to {ElectionSettings.TrialsMax}. The rate of split votes is the share of trials that needed more " +
        "than one term.");
    private readonly Option<string> _seed = Text("--seed", "N", "1", "Seed for all random choices. The same seed gives the same output.");

    /// <summary>Whether to print JSON.</summary>
    public Option<bool> Json { get; } = new("--json") { Description = "Prints only the figures, as JSON, with times in milliseconds." };

    /// <summary>All options, in the order of the help.</summary>
    public IEnumerable<Option> All =>
        [_servers, _alive, _range, _oneWay, _voteDisk, _unequalLogs, _freshTimers, _preVote, _trials, _seed, Json];

    /// <summary>Reads the options.</summary>
    /// <param name="command">The parsed command line.</param>
    /// <param name="settings">The settings; do not use them if there are errors.</param>
    /// <returns>All errors, each with its option.</returns>
    public IReadOnlyList<string> Read(CommandResult command, out ElectionSettings settings)
    {
        var reading = new ArgumentReading(command);
        reading.RefuseRepetition(All);
        int servers = Whole(reading, _servers, Defaults.Servers, ElectionSettings.ServersMax);
        (Units.Duration timeoutMin, Units.Duration timeoutMax) = reading.Range(_range, (Defaults.TimeoutMin, Defaults.TimeoutMax));
        (Units.Duration oneWayMin, Units.Duration oneWayMax) = reading.Latency(_oneWay, (Defaults.OneWayMin, Defaults.OneWayMax));
        settings = new ElectionSettings
        {
            Servers = servers,
            Alive = Whole(reading, _alive, Math.Max(1, servers - 1), ElectionSettings.ServersMax),
            TimeoutMin = timeoutMin,
            TimeoutMax = timeoutMax,
            OneWayMin = oneWayMin,
            OneWayMax = oneWayMax,
            VoteDisk = reading.Time(_voteDisk, Defaults.VoteDisk),
            UnequalLogs = reading.Flag(_unequalLogs),
            FreshTimers = reading.Flag(_freshTimers),
            PreVote = reading.Switch(_preVote, Defaults.PreVote),
            Trials = Whole(reading, _trials, Defaults.Trials, ElectionSettings.TrialsMax),
            Seed = reading.Whole(_seed, ulong.MaxValue, Defaults.Seed, $"from 0 to {ulong.MaxValue}"),
        };
        // Invalid options have their default. Do not report errors that follow from these defaults.
        IEnumerable<(Option Option, string What)> more = settings.Errors().Select(f => (Option: OptionOf(f.Setting), f.What))
            .Where(f => !reading.IsInvalid(f.Option) && !(f.Option == _alive && reading.IsInvalid(_servers)));
        foreach ((Option? option, string? what) in more.ToList())
            reading.Add(option, what);
        return reading.Errors;
    }

    /// <summary>Reads options that are not from the command line.</summary>
    /// <param name="options">Options with their values.</param>
    /// <param name="settings">The settings; do not use them if there are errors.</param>
    /// <returns>All errors, each with its option.</returns>
    public static IReadOnlyList<string> ReadOptions(IReadOnlyList<string> options, out ElectionSettings settings)
    {
        var arguments = new ElectionArguments();
        var command = new Command("elections");
        foreach (Option option in arguments.All.Where(o => o != arguments.Json))
            command.Options.Add(option);
        ParseResult parsed = command.Parse(options);
        settings = Defaults;
        return parsed.Errors.Count > 0
            ? [.. parsed.Errors.Select(e => e.Message)] : arguments.Read(parsed.CommandResult, out settings);
    }

    private static Option<string> Text(string name, string value, string given, string description) =>
        new(name) { HelpName = value, Description = description, DefaultValueFactory = _ => given };

    private static int Whole(ArgumentReading reading, Option option, int otherwise, int max) =>
        (int)reading.Whole(option, int.MaxValue, (ulong)otherwise, $"from 1 to {max}");

    private Option OptionOf(string setting) => setting switch
    {
        nameof(ElectionSettings.Servers) => _servers,
        nameof(ElectionSettings.Alive) => _alive,
        nameof(ElectionSettings.TimeoutMin) or nameof(ElectionSettings.TimeoutMax) => _range,
        nameof(ElectionSettings.OneWayMin) or nameof(ElectionSettings.OneWayMax) => _oneWay,
        nameof(ElectionSettings.VoteDisk) => _voteDisk,
        nameof(ElectionSettings.Trials) => _trials,
        _ => throw new ArgumentOutOfRangeException(nameof(setting), setting, "There is no option for this setting."),
    };
}
