using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Aurigraph.CommandLine.Execution;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options of <c>fuzz</c>.</summary>
internal sealed class FuzzArguments
{
    private const int MinutesMax = 100_000;

    private readonly Option<string> _seeds = new("--seeds")
    {
        Description = "The seeds to run, such as 1..1000, or a single seed. Default: 1..100, or with --minutes all seeds from 1 upwards.",
        HelpName = "FIRST..LAST",
    };

    private readonly Option<string> _minutes = new("--minutes")
    {
        Description = "Keeps running seeds for this many minutes.",
        HelpName = "N",
    };

    private readonly Option<bool> _core = new("--core")
    {
        Description = "Runs only the consensus state machines, with random sequences of messages, writes and crashes. This is much " +
            "faster, but checks only safety.",
    };

    private readonly Option<bool> _printsSample = new(OtherProcesses.Option) { Hidden = true, Arity = ArgumentArity.Zero };

    /// <summary>The scenario; null for random ones.</summary>
    public Argument<string?> File { get; } = new("FILE")
    {
        Description = "Scenario to run with each seed. Random faults are added if it has none. Default: each seed generates " +
            "its own scenario.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    /// <summary>Folder for the capsules.</summary>
    public Option<string> Output { get; } =
        new("--out") { Description = "Folder for the scenarios that fail.", HelpName = "DIR", DefaultValueFactory = _ => "results/fuzz" };

    /// <summary>Whether to print JSON.</summary>
    public Option<bool> Json { get; } = new("--json") { Description = "Prints the result as JSON." };

    /// <summary>All options, in the order of the help.</summary>
    public IEnumerable<Option> All => [_seeds, _minutes, _core, Output, Json, _printsSample];

    /// <summary>Reads the options.</summary>
    /// <param name="command">The parsed command line.</param>
    /// <param name="request">The values; do not use them if there are errors.</param>
    /// <returns>All errors, each with its option.</returns>
    public IReadOnlyList<string> Read(CommandResult command, out FuzzRequest request)
    {
        var reading = new ArgumentReading(command);
        reading.RefuseRepetition(All);
        int minutes = reading.Text(_minutes) is null ? 0 : (int)reading.Whole(_minutes, MinutesMax, 10, $"from 1 to {MinutesMax}");
        if (reading.Text(_minutes) is not null && minutes == 0)
            reading.Add(_minutes, "no seed runs in this time; write at least 1");
        (ulong first, ulong last) = Seeds(reading, minutes > 0 ? ulong.MaxValue : 100);
        bool isCore = command.GetResult(_core) is { Implicit: false } core && core.Tokens is not [{ Value: "false" }];
        request = new FuzzRequest(first, last, minutes > 0 ? TimeSpan.FromMinutes(minutes) : Timeout.InfiniteTimeSpan, isCore)
        {
            PrintsSample = command.GetResult(_printsSample) is { Implicit: false },
        };
        return reading.Errors;
    }

    private (ulong First, ulong Last) Seeds(ArgumentReading reading, ulong last)
    {
        if (reading.Text(_seeds) is not { } text)
            return (1, last);
        string[] ends = text.Split("..");
        if (ends.Length <= 2 && ulong.TryParse(ends[0], NumberStyles.None, CultureInfo.InvariantCulture, out ulong from)
            && ulong.TryParse(ends[^1], NumberStyles.None, CultureInfo.InvariantCulture, out ulong to) && from <= to)
            return (from, to);
        reading.Add(_seeds, "a first and a last seed were expected, for example 1..1000");
        return (1, last);
    }
}

/// <summary>What <c>fuzz</c> is asked to run.</summary>
/// <param name="First">The first seed.</param>
/// <param name="Last">The last seed.</param>
/// <param name="Limit">No seed starts after this time; negative for no limit.</param>
/// <param name="IsCore">Whether to run consensus cores instead of whole networks.</param>
internal sealed record FuzzRequest(ulong First, ulong Last, TimeSpan Limit, bool IsCore)
{
    /// <summary>Whether this is one of the <see cref="OtherProcesses"/>.</summary>
    public bool PrintsSample { get; init; }
}
