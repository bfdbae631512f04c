namespace Aurigraph.Units.Tests;

public sealed class PrintableTextTests
{
    [Fact]
    public void Nothing_that_ends_a_line_or_controls_a_terminal_stays() =>
        Assert.Equal("a b c d e f g h ü", PrintableText.Of("a\nb\rc\u0085d\u2028e\u2029f\u001bg\u202eh ü"));

    [Theory]
    [InlineData("0123456789", "0123456789")]
    [InlineData("0123456789a", "012...89a")]
    [InlineData("01😀45678😀ab", "01...ab")]
    public void A_long_text_loses_its_middle_and_no_half_of_a_character_stays(string text, string expected) =>
        Assert.Equal(expected, PrintableText.Short(text, 10));
}
