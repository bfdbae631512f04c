using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Latencies;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Scenarios.Traces;
using CsCheck;

namespace Aurigraph.Scenarios.Tests.Tables;

/// <summary>Random edits of valid files are read, or refused with a place. Nothing else is thrown.</summary>
public class HostileTextTests
{
    private static readonly string[] Matrices =
    [
        "from/to,eu,us\neu,0.4,42\nus,44.5,0.5\n",
            "rtt (ms);Frankfurt am Main;\"São Paulo\"\nFrankfurt am Main;0,4;207\nSão Paulo;207;0,5\n",
        "from,to,min,avg,max\neu,us,40,42,51\nus,asia,88,90,120\n", "round trip,a,b\na,,3ms\nb,3ms,\n",
    ];

    private static readonly string[] Samples = ["latency_us\n1500\n2ms\n250\n", "0.25\n1.5\n2\n"];

    private static readonly string[] Traces =
    [
        "sep=;\nDate;Time;Requests\n01/02/2031;23:59:59;1.200,5\n02/02/2031;00:00:00;8.100\n", "# a\nt,x_total\n0,1\n1,5\n2,7\n3,9\n",
        "time\ttps\n47517.6041667\t1 K\n47517.6041782\t2\n", "0 1\n1h 2\n",
    ];

    private static readonly string[] Pieces =
        [",", ";", "\t", "\"", "\n", "\r", "\0", "\uFEFF", "\ud800", "-", "e9999", "NaN", "∞", "ms", " ", "0", "9999999999999999999",
            "from", "to", "#", "|", ":", "/", "1e28"];

    [Fact]
    [Trait("Category", "property")]
    public void Edited_latency_files_are_read_or_refused_with_a_place() =>
        Edited(Matrices).Sample(text => ReadsOrNamesAPlace(() => MeasuredLatencies.Read(text, new LatencySource(Source))), iter: 10_000);

    [Fact]
    [Trait("Category", "property")]
    public void Edited_files_of_samples_are_read_or_refused_with_a_place() =>
        Edited(Samples).Sample(text => ReadsOrNamesAPlace(() => LatencySamples.Read(text, new LatencySource(Source))), iter: 10_000);

    [Fact]
    [Trait("Category", "property")]
    public void Edited_traces_are_read_or_refused_with_a_place() =>
        Edited(Traces).Sample(text => ReadsOrNamesAPlace(() => LoadTrace.Read(text, Source).For(default)), iter: 10_000);

    private static TableSource Source => new("file.csv", "key", new WarningList());

    private static Gen<string> Edited(string[] texts) =>
        Gen.Select(Gen.Int[0, texts.Length - 1], Gen.Int[0, 1000], Gen.Int[0, Pieces.Length - 1].Array[0, 4], Gen.Int[0, 12])
            .Select((text, place, pieces, cut) =>
            {
                string valid = texts[text];
                int at = place % (valid.Length + 1);
                return valid[..at] + string.Concat(pieces.Select(p => Pieces[p])) + valid[Math.Min(valid.Length, at + cut)..];
            });

    private static void ReadsOrNamesAPlace(Func<object> read)
    {
        try
        {
            Assert.NotNull(read());
        }
        catch (TableException refusal)
        {
            Assert.All(refusal.Errors, error => Assert.True(error.Line >= 1 && error.Column >= 1));
        }
    }
}
