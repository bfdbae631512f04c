using System.Globalization;

namespace Aurigraph.Units;

/// <summary>Formats numbers for sentences, charts and tables: a space before the unit, commas between thousands, a real minus sign, and no
/// more digits than the number supports.</summary>
public static class NumberFormat
{
    /// <summary>Shown when there is no number.</summary>
    public const string Nothing = "–";

    private static readonly CultureInfo Culture = CultureInfo.InvariantCulture;
    private static readonly string[] Words =
        ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine", "Ten", "Eleven", "Twelve"];

    /// <summary>A rate or large count in K, M or G with two or three significant digits: 940, 60K, 183K, 1.05M, 1.0M.</summary>
    public static string Short(double value)
    {
        if (!double.IsFinite(value))
            return Nothing;
        double size = Math.Abs(value);
        string text = size switch
        {
            < 10 when size != Math.Round(size) => size.ToString("0.#", Culture),
            < 999.5 => size.ToString("0", Culture),
            < 999_500 => Scaled(size / 1e3, "K"),
            < 999_500_000 => Scaled(size / 1e6, "M"),
            _ => Scaled(size / 1e9, "G"),
        };
        return Signed(value, text);
    }

    /// <summary>An interval of such numbers: 45K–75K, 900–1.2K. Each end has its own unit. If both ends would look alike, they get
    /// another digit; if they still do, only one number is shown.</summary>
    public static string Interval(double low, double high)
    {
        (string from, string to) = Ends(low, high);
        return from == to ? from : $"{from}–{to}";
    }

    /// <summary>An interval for a sentence: "45K to 75K".</summary>
    /// <param name="low">The low end.</param>
    /// <param name="high">The high end.</param>
    /// <param name="joint">The word between the two numbers.</param>
    public static string Range(double low, double high, string joint = "to")
    {
        (string from, string to) = Ends(low, high);
        return Range(from, to, joint);
    }

    /// <summary>A range between two formatted values, or one value if they read the same.</summary>
    public static string Range(string from, string to, string joint = "to") => from == to ? from : $"{from} {joint} {to}";

    /// <summary>An exact count: 1,234,567.</summary>
    public static string Count(double value) => double.IsFinite(value) ? Signed(value, Math.Abs(value).ToString("#,0", Culture)) : Nothing;

    /// <summary>Milliseconds without the unit: whole from 10, one decimal from 1, two below.</summary>
    public static string MillisecondsBare(double? milliseconds)
    {
        if (milliseconds is not { } value || !double.IsFinite(value))
            return Nothing;
        double size = Math.Abs(value);
        string text = size switch
        {
            0 => "0",
            >= 9.95 => size.ToString("#,0", Culture),
            >= 0.995 => size.ToString("0.0", Culture),
            _ => size.ToString("0.0#", Culture),
        };
        return Signed(value, text);
    }

    /// <summary>Milliseconds with the unit: "96 ms"; from ten seconds on, seconds: "35.3 s".</summary>
    public static string Milliseconds(double? milliseconds) => milliseconds is { } value && double.IsFinite(value)
        ? Math.Abs(value) >= 10_000 ? Seconds(value / 1e3) : MillisecondsBare(value) + " ms"
        : Nothing;

    /// <summary>A time of any length: milliseconds below ten seconds, otherwise as in <see cref="Span"/>.</summary>
    public static string Elapsed(double milliseconds) => milliseconds < 10_000 ? Milliseconds(milliseconds) : Span(milliseconds / 1e3);

    /// <summary>Seconds: "30 s", "36.1 s", "0.42 s".</summary>
    public static string Seconds(double? seconds) => seconds is not { } value || !double.IsFinite(value)
        ? Nothing
        : Signed(value, Math.Abs(value) switch
        {
            >= 100 => Math.Abs(value).ToString("#,0", Culture),
            >= 1 => Math.Abs(value).ToString("0.#", Culture),
            _ => Math.Abs(value).ToString("0.##", Culture),
        }) + " s";

    /// <summary>A length of time in a suitable unit: "30 s", "12 min", "3.7 h", "154 days".</summary>
    public static string Span(double seconds) => seconds switch
    {
        < 120 => Seconds(seconds),
        < 7_200 => (seconds / 60).ToString("0", Culture) + " min",
        < 172_800 => (seconds / 3_600).ToString("0.#", Culture) + " h",
        _ => Count(Math.Round(seconds / 86_400)) + " days",
    };

    /// <summary>A number that may have a fraction, with up to two decimals: 1,234 or 0.25.</summary>
    public static string Number(double value) =>
        double.IsFinite(value) ? Signed(value, Math.Abs(value).ToString("#,0.##", Culture)) : Nothing;

    /// <summary>Decimal megabytes, below 100 MB with one decimal: "76.8 MB", "384 MB".</summary>
    public static string Megabytes(double bytes) =>
        Signed(bytes, (Math.Abs(bytes) / 1e6).ToString(Math.Abs(bytes) < 99.95e6 ? "0.#" : "#,0", Culture)) + " MB";

    /// <summary>Whole decimal megabytes without the unit.</summary>
    public static string MegabytesBare(double bytes) => (bytes / 1e6).ToString("#,0", Culture);

    /// <summary>Bytes in a suitable decimal unit: "361 MB", "12 KB", "250 B".</summary>
    public static string Bytes(double bytes) => Math.Abs(bytes) switch
    {
        >= 999.5e6 * 10 => Signed(bytes, (Math.Abs(bytes) / 1e9).ToString("0.0", Culture)) + " GB",
        >= 999.5e3 => Signed(bytes, (Math.Abs(bytes) / 1e6).ToString(Math.Abs(bytes) < 9.95e6 ? "0.0" : "#,0", Culture)) + " MB",
        >= 999.5 => Signed(bytes, (Math.Abs(bytes) / 1e3).ToString("0", Culture)) + " KB",
        _ => Signed(bytes, Math.Abs(bytes).ToString("0", Culture)) + " B",
    };

    /// <summary>The size of a disk: as <see cref="Bytes"/>, but with terabytes: "54.3 TB".</summary>
    public static string DiskSize(double bytes) => bytes >= 999.95e9 ? (bytes / 1e12).ToString("#,0.0", Culture) + " TB" : Bytes(bytes);

    /// <summary>A part of a total in one unit: "361 of 384 MB", "3.1 of 16 GB".</summary>
    public static string BytesOf(double part, double whole) => whole >= 10e9
        ? $"{(part / 1e9).ToString("0.0", Culture)} of {(whole / 1e9).ToString("0.#", Culture)} GB"
        : $"{MegabytesBare(part)} of {MegabytesBare(whole)} MB";

    /// <summary>A byte rate: "1 GB/s", "500 MB/s".</summary>
    public static string ByteRate(double bytesPerSecond) => bytesPerSecond switch
    {
        >= 1e9 => (bytesPerSecond / 1e9).ToString("0.##", Culture) + " GB/s",
        >= 1e6 => (bytesPerSecond / 1e6).ToString("0.##", Culture) + " MB/s",
        _ => (bytesPerSecond / 1e3).ToString("0.##", Culture) + " KB/s",
    };

    /// <summary>Bytes with one decimal of a megabyte, for values close to a limit: "73.2 MB".</summary>
    public static string BytesNearLimit(double bytes) =>
        Math.Abs(bytes) >= 999.5e3 ? Signed(bytes, (Math.Abs(bytes) / 1e6).ToString("#,0.0", Culture)) + " MB" : Bytes(bytes);

    /// <summary>A ratio in percent: "37 %", "0.4 %", "&lt; 0.1 %".</summary>
    public static string Percent(double ratio)
    {
        if (!double.IsFinite(ratio))
            return Nothing;
        double percent = ratio * 100;
        return Math.Abs(percent) switch
        {
            0 => "0 %",
            < 0.05 => "< 0.1 %",
            < 0.95 => percent.ToString("0.0", Culture) + " %",
            // 99.6 % must not look like 100 %.
            > 99 and < 100 => percent.ToString("0.0", Culture) is var near && near == "100.0" ? "> 99.9 %" : near + " %",
            _ => percent.ToString("0", Culture) + " %",
        };
    }

    /// <summary>A relative change with its sign: "+24 %", "−3.2 %", "0 %".</summary>
    public static string Change(double ratio)
    {
        if (!double.IsFinite(ratio))
            return Nothing;
        double percent = Math.Round(ratio * 100, Math.Abs(ratio) < 0.0995 ? 1 : 0);
        string text = FormattableString.Invariant($"{Math.Abs(percent):#,0.#} %");
        return percent == 0 ? "0 %" : (percent < 0 ? "−" : "+") + text;
    }

    /// <summary>A bit rate: "10 Gb/s".</summary>
    public static string BitRate(double bitsPerSecond) => bitsPerSecond switch
    {
        >= 1e9 => (bitsPerSecond / 1e9).ToString("0.##", Culture) + " Gb/s",
        >= 1e6 => (bitsPerSecond / 1e6).ToString("0.##", Culture) + " Mb/s",
        _ => (bitsPerSecond / 1e3).ToString("0.##", Culture) + " Kb/s",
    };

    /// <summary>A number at the start of a sentence: words up to "Twelve", then digits.</summary>
    public static string Word(int number) => number >= 0 && number < Words.Length ? Words[number] : Count(number);

    /// <summary>A number within a sentence: words up to "twelve", then digits.</summary>
    public static string WordInside(int number) => Word(number).ToLowerInvariant();

    /// <summary>"1 container", "3 containers".</summary>
    public static string Plural(long count, string noun, string? plural = null) => Counted.Of(count, noun, plural);

    private static (string From, string To) Ends(double low, double high)
    {
        (string from, string to) = (Short(low), Short(high));
        return from != to || low == high ? (from, to) : (Finer(low), Finer(high));
    }

    /// <summary>One more digit than <see cref="Short"/>: 27.3K.</summary>
    private static string Finer(double value)
    {
        double size = Math.Abs(value);
        (double scaled, string suffix) =
            size switch { < 1e3 => (size, ""), < 1e6 => (size / 1e3, "K"), < 1e9 => (size / 1e6, "M"), _ => (size / 1e9, "G") };
        return Signed(value, scaled.ToString(scaled < 10 ? "0.000" : "0.0", Culture) + suffix);
    }

    private static string Scaled(double value, string suffix) =>
        (value < 9.95 ? value.ToString(value < 9.995 && Math.Abs(value * 100 - Math.Round(value * 10) * 10) > 0.5 ? "0.00" : "0.0", Culture)
            : value.ToString("0", Culture)) + suffix;

    private static string Signed(double value, string text) => value < 0 && text.AsSpan().ContainsAnyInRange('1', '9') ? "−" + text : text;
}
