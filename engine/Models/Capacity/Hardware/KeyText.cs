using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Hardware;

/// <summary>Writes figures as a scenario states them.</summary>
internal static class KeyText
{
    public static string Network(Bandwidth bandwidth) => Scaled(bandwidth.BitsPerSecond, "bps");

    public static string Disk(Bandwidth bandwidth) => Scaled(bandwidth.BytesPerSecond, "B/s");

    public static string PerSecond(double rate) => Scaled(rate, "/s");

    public static string Depth(double reads) => double.IsFinite(reads) ? Plain(reads) : "unlimited";

    public static string Plain<T>(T value) => string.Create(CultureInfo.InvariantCulture, $"{value}");

    public static string Lower<T>(T value) => Plain(value).ToLowerInvariant();

    /// <summary>Rounds up to two significant digits, and to a whole number.</summary>
    public static double TwoDigits(double value)
    {
        double step = Math.Pow(10, Math.Max(0, Math.Floor(Math.Log10(value)) - 1));
        return Math.Ceiling((value / step) - 1e-9) * step;
    }

    private static string Scaled(double value, string unit)
    {
        (double size, string prefix) = value switch
        {
            >= 1e9 => (1e9, "G"),
            >= 1e6 => (1e6, "M"),
            >= 1e3 => (1e3, "K"),
            _ => (1, ""),
        };
        // This format has no exponent, and its 15 significant digits hide the rounding error of the division.
        string number = (value / size).ToString("0.####################", CultureInfo.InvariantCulture);
        return double.IsFinite(value) ? number + prefix + unit : "unlimited";
    }
}
