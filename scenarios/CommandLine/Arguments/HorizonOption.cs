using System.CommandLine;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>The option <c>--horizon</c>: how long a load must hold.</summary>
internal sealed class HorizonOption
{
    private const long Second = 1_000_000_000;
    private const long Longest = 3_650 * 86_400 * Second;

    private readonly Option<string> _option = new("--horizon")
    {
        Description = "How long the load must be sustained, such as 48h, 7d or 90min. Fails with exit code 3 if, before then, a disk or " +
            "memory fills up or a node falls too far behind to catch up from the log. Default: looks ahead 48h, or 365d if the load " +
            "creates records, or for the retention time if that is longer, and only warns.",
        HelpName = "TIME",
    };

    /// <summary>Adds the option and its check to a command.</summary>
    /// <param name="command">The command.</param>
    /// <param name="description">Replaces the usual description; null keeps it.</param>
    public HorizonOption(Command command, string? description = null)
    {
        _option.Description = description ?? _option.Description;
        ArgumentReading.Declare(command, [_option], reading => Read(reading));
    }

    /// <summary>The horizon of a valid command line; null if none was given.</summary>
    public Duration? Read(ParseResult parsed) => Read(new ArgumentReading(parsed.CommandResult));

    private Duration? Read(ArgumentReading reading)
    {
        if (reading.Text(_option) is not { } text)
            return null;
        if (DurationText.Nanoseconds(text) is not { } nanoseconds)
        {
            reading.Add(_option, "this is not a duration; write a number and its unit, for example --horizon 48h");
            return null;
        }
        if (nanoseconds is >= Second and <= Longest)
            return new Duration((long)Math.Round(nanoseconds));
        reading.Add(_option, "the horizon must be from 1s to 3650d; write for example --horizon 48h, or leave it out to only be warned");
        return null;
    }
}
