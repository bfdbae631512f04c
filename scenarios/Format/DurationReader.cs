using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Reads a <see cref="DurationText"/> outside scenario files, with the same errors as in them.</summary>
public static class DurationReader
{
    /// <summary>Reads a duration.</summary>
    /// <param name="text">For example <c>1.6ms</c>.</param>
    /// <param name="duration">The duration; zero on errors.</param>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? Read(string text, out Duration duration)
    {
        ArgumentNullException.ThrowIfNull(text);
        string? error = Unit.Time.Parse(text, out decimal nanoseconds);
        duration = error is null ? new Duration((long)nanoseconds) : Duration.Zero;
        return error;
    }
}
