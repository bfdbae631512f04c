namespace Aurigraph.Units.Tests;

public class NumberFormatTests
{
    [Theory]
    [InlineData(0, "0")]
    [InlineData(0.25, "0.3")]
    [InlineData(940, "940")]
    [InlineData(999.6, "1.0K")]
    [InlineData(9_960, "10K")]
    [InlineData(60_000, "60K")]
    [InlineData(183_350, "183K")]
    [InlineData(999_600, "1.0M")]
    [InlineData(1_000_000, "1.0M")]
    [InlineData(1_050_000, "1.05M")]
    [InlineData(6_250_412, "6.25M")]
    [InlineData(2_100_000_000, "2.1G")]
    [InlineData(-1_500, "−1.5K")]
    [InlineData(double.NaN, "–")]
    [InlineData(double.PositiveInfinity, "–")]
    public void Rates_have_two_or_three_significant_digits(double value, string text) => Assert.Equal(text, NumberFormat.Short(value));

    [Theory]
    [InlineData(45_000, 75_000, "45K–75K", "45K to 75K")]
    [InlineData(900, 1_200, "900–1.2K", "900 to 1.2K")]
    [InlineData(26_700, 27_300, "26.7K–27.3K", "26.7K to 27.3K")]
    [InlineData(1_190, 37_000, "1.19K–37K", "1.19K to 37K")]
    [InlineData(27_000, 27_000, "27K", "27K")]
    [InlineData(27_001, 27_002, "27.0K", "27.0K")]
    public void An_interval_never_has_two_equal_ends(double low, double high, string text, string sentence) =>
        Assert.Equal((text, sentence), (NumberFormat.Interval(low, high), NumberFormat.Range(low, high)));

    [Theory]
    [InlineData(0.0, "0 ms")]
    [InlineData(0.042, "0.04 ms")]
    [InlineData(0.5, "0.5 ms")]
    [InlineData(3.94, "3.9 ms")]
    [InlineData(9.97, "10 ms")]
    [InlineData(96.1, "96 ms")]
    [InlineData(9_345.0, "9,345 ms")]
    [InlineData(12_345.0, "12.3 s")]
    public void Milliseconds_are_whole_from_ten_and_seconds_from_ten_thousand(double value, string text) =>
        Assert.Equal(text, NumberFormat.Milliseconds(value));

    [Fact]
    public void A_missing_number_is_a_dash() => Assert.Equal("–", NumberFormat.Milliseconds(null));

    [Theory]
    [InlineData(0.0, "0 %")]
    [InlineData(0.0001, "< 0.1 %")]
    [InlineData(0.004, "0.4 %")]
    [InlineData(0.37, "37 %")]
    [InlineData(0.996, "99.6 %")]
    [InlineData(0.99999, "> 99.9 %")]
    [InlineData(1.0, "100 %")]
    public void A_share_below_1_is_never_shown_as_100_percent(double value, string text) => Assert.Equal(text, NumberFormat.Percent(value));

    [Theory]
    [InlineData(250, "250 B")]
    [InlineData(64_000, "64 KB")]
    [InlineData(7_340_000, "7.3 MB")]
    [InlineData(361_000_000, "361 MB")]
    [InlineData(16_000_000_000, "16.0 GB")]
    public void Sizes_are_decimal(double value, string text) => Assert.Equal(text, NumberFormat.Bytes(value));

    [Theory]
    [InlineData(361e6, 384e6, "361 of 384 MB")]
    [InlineData(3.14e9, 16e9, "3.1 of 16 GB")]
    public void Part_and_whole_share_one_unit(double part, double whole, string text) =>
        Assert.Equal(text, NumberFormat.BytesOf(part, whole));

    [Theory]
    [InlineData(30, "30 s")]
    [InlineData(600, "10 min")]
    [InlineData(10_785, "3 h")]
    [InlineData(13_320, "3.7 h")]
    [InlineData(864_000, "10 days")]
    public void A_time_span_has_a_natural_unit(double seconds, string text) => Assert.Equal(text, NumberFormat.Span(seconds));

    [Theory]
    [InlineData(5, "Five")]
    [InlineData(12, "Twelve")]
    [InlineData(13, "13")]
    [InlineData(1_300, "1,300")]
    public void Small_numbers_at_the_start_of_a_sentence_are_words(int number, string text) =>
        Assert.Equal(text, NumberFormat.Word(number));

    [Theory]
    [InlineData(250e9, "250.0 GB")]
    [InlineData(999.96e9, "1.0 TB")]
    [InlineData(1_234.5e12, "1,234.5 TB")]
    public void A_disk_is_sized_in_terabytes_from_a_thousand_gigabytes(double bytes, string text) =>
        Assert.Equal(text, NumberFormat.DiskSize(bytes));
}
