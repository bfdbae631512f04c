using Aurigraph.Units;
using CsCheck;
using static Aurigraph.NetworkModels.Tests.LatencyModelTests;

namespace Aurigraph.NetworkModels.Tests;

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

    private static readonly string[] Pieces =
        [",", ";", "\t", "\"", "\n", "\r", "\0", "\uFEFF", "\ud800", "-", "e9999", "NaN", "∞", "ms", " ", "0", "9999999999999999999",
            "from", "to"];

    [Fact]
    [Trait("Category", "property")]
    public void Edited_latency_files_are_read_or_refused_with_a_place() =>
        Edited(Matrices).Sample(text =>
            ReadsOrNamesAPlace(() =>
                LatencyFile.Read(text, new LinkModel(new ConstantLatency(Ms(1)), 0, Bandwidth.FromBitsPerSecond(1e9)))), iter: 20_000);

    [Fact]
    [Trait("Category", "property")]
    public void Edited_files_of_samples_are_read_or_refused_with_a_place() =>
        Edited(Samples).Sample(text => ReadsOrNamesAPlace(() => SampleFile.Read(text)), iter: 20_000);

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
        catch (NetworkModelException refusal)
        {
            Assert.True(refusal.Line >= 1 && refusal.Column >= 1);
        }
    }
}
