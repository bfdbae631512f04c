using System.CommandLine;
using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>The option <c>--horizon</c>: how long a load must hold.</summary>
internal sealed class HorizonOption
{
    private const double Day = 86_400;
    private const double SecondsMax = 3_650 * Day;

    // A unit that ends another one comes after it.
    private static readonly (string Name, double Seconds)[] TimeUnits =
        [("days", Day), ("day", Day), ("min", 60), ("d", Day), ("h", 3_600), ("m", 60), ("s", 1)];

    private readonly Option<string> _option = new("--horizon")
    {
        Description = "How long the load must hold, such as 48h, 7d or 90min: fails with exit code 3 if a disk or memory is full, or a " +
            "node falls out of the log before. Default: looks 48h ahead and only warns.",
        HelpName = "TIME",
    };

    /// <summary>Adds the option and its check to a command.</summary>
    public HorizonOption(Command command) => ArgumentReading.Declare(command, [_option], reading => Read(reading));

    /// <summary>The horizon of a valid command line; null if none was given.</summary>
    public Duration? Read(ParseResult parsed) => Read(new ArgumentReading(parsed.CommandResult));

    private Duration? Read(ArgumentReading reading)
    {
        if (reading.Text(_option)?.Trim() is not { } text)
            return null;
        (string? unit, double factor) = TimeUnits.FirstOrDefault(u => text.EndsWith(u.Name, StringComparison.Ordinal));
        if (unit is null || !double.TryParse(text[..^unit.Length], NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
            || !double.IsFinite(number))
        {
            reading.Add(_option, "a time with one of the units s, min, h and d was expected, for example --horizon 48h");
            return null;
        }
        if (number * factor is >= 1 and <= SecondsMax)
            return Duration.FromSeconds(number * factor);
        reading.Add(_option, "the horizon must be from 1s to 3650d; write for example --horizon 48h, or leave it out to only be warned");
        return null;
    }
}
