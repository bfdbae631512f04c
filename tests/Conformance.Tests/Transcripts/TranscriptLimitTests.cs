using Aurigraph.Conformance.Reports;
using Aurigraph.Conformance.Transcripts;

namespace Aurigraph.Conformance.Tests.Transcripts;

public sealed class TranscriptLimitTests
{
    [Theory]
    [InlineData("", "(", 1_000_000, "", "more than 100000 characters")]
    [InlineData("", "(", 90_000, "", "has no answer")]
    [InlineData("vote cfg=", "(", 90_000, "\n----\n", "does not close")]
    [InlineData("", "a \\\n", 500_000, "b\n----\n", "more than 100000 characters")]
    [InlineData("", "\n", 1_000_001, "", "more than 1000000 lines")]
    [InlineData("committed cfg=(", "1,", 1_000, "1)\n----\n", "more than 1000 values")]
    [InlineData("", "\\\n", 1, "\n----\n", "continues nothing")]
    public void A_transcript_beyond_a_limit_is_refused_in_a_short_message(string start, string piece, int times, string end, string cause)
    {
        string text = start + string.Concat(Enumerable.Repeat(piece, times)) + end;

        string message = Assert.Throws<TranscriptException>(() => TranscriptReader.Read(text)).Message;

        Assert.Contains(cause, message, StringComparison.Ordinal);
        Assert.InRange(message.Length, 0, 300);
    }

    [Fact]
    public void A_report_shortens_a_long_command() =>
        Assert.All(TextReport.Lines(ConformanceRun.Of("a.txt", TranscriptReader.Read(new string('(', 90_000) + "\n----\nok\n"))),
            line => Assert.InRange(line.Length, 0, 600));
}
