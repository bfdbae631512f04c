using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Reads a rate outside scenario files, where <c>/s</c> is optional.</summary>
public static class RateReader
{
    /// <summary>Reads a rate.</summary>
    /// <param name="text">For example <c>5000</c>, <c>50K</c> or <c>50K/s</c>.</param>
    /// <param name="rate">The rate; zero on errors.</param>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? Read(string text, out Rate rate)
    {
        ArgumentNullException.ThrowIfNull(text);
        string? error = Unit.LooseRate.Parse(text, out decimal perSecond);
        rate = new Rate(error is null ? (double)perSecond : 0);
        return error;
    }
}
