using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Rounds the figures of a remedy up to two significant digits, because they are estimates.</summary>
internal static class Estimates
{
    public static double Rounded(double value)
    {
        double step = Math.Pow(10, Math.Floor(Math.Log10(value)) - 1);
        return Math.Round(Math.Ceiling(Math.Round(value / step, 6)) * step, 6);
    }

    public static ByteCount Size(double bytes) => new((long)Rounded(Math.Max(1, bytes)));

    public static string Number(double value) => value.ToString("0.######", CultureInfo.InvariantCulture);

    public static Bandwidth OfNetwork(Bandwidth now, int factor) =>
        now.IsUnlimited ? now : Bandwidth.FromBitsPerSecond(Rounded(now.BitsPerSecond * factor));

    public static Bandwidth OfDisk(Bandwidth now, int factor) => now.IsUnlimited ? now : new(Rounded(now.BytesPerSecond * factor));
}
