using CsCheck;

namespace Aurigraph.Scenarios.Tests;

/// <summary>No input makes the reader throw, hang or use excessive memory.</summary>
public sealed class HostileFileTests
{
    private static readonly string[] Pieces = ["[", "]", "{", "}", ":", ": ", "- ", "\n", "  ", "\t", "&a ", "*a", "!!x ", "|\n", ">\n",
        "\"", "'", "#", "---\n", "...\n", "%TAG", "? ", ",", "\0", "\uFEFF", "\ud800", "rest", "0"];

    [Fact]
    [Trait("Category", "property")]
    public void Corrupted_scenarios_are_read_without_an_exception() =>
        Gen.Select(ScenarioText.Any, Gen.Int[0, 10_000], Gen.Int[0, Pieces.Length - 1].Array[1, 4], Gen.Int[0, 40])
        .Sample((text, place, pieces, cut) =>
        {
            int at = place % text.Length;
            string broken = text[..at] + string.Concat(pieces.Select(p => Pieces[p])) + text[Math.Min(text.Length, at + cut)..];
            ScenarioReading reading = ScenarioReader.ReadText(broken, "broken.yaml");
            Assert.Equal(reading.IsValid, reading.Errors.Count == 0);
            Assert.All(reading.Errors, f => Assert.NotEmpty(f.Message));
        }, iter: 300);

    [Fact]
    [Trait("Category", "property")]
    public void Random_YAML_is_read_without_an_exception() => Gen.Int[0, Pieces.Length - 1].Array[0, 40].Sample(pieces =>
    {
        ScenarioReading reading = ScenarioReader.ReadText(string.Concat(pieces.Select(p => Pieces[p])), "broken.yaml");
        Assert.NotEmpty(reading.Errors);
    }, iter: 2_000);

    [Theory]
    [InlineData("[", 200_000)]
    [InlineData("{a: ", 100_000)]
    [InlineData("- ", 100_000)]
    public void Deep_nesting_is_rejected(string piece, int times)
    {
        string text = string.Concat(Enumerable.Repeat(piece, times));
        ScenarioError error = Assert.Single(ScenarioReader.ReadText(text, "deep.yaml").Errors);
        Assert.Contains("nested more than 24 deep", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_oversized_file_is_rejected() =>
        Assert.Contains("at most 4000000 are read",
            Assert.Single(ScenarioReader.ReadText(new string('a', 4_000_001), "long.yaml").Errors).Message, StringComparison.Ordinal);

    [Fact]
    public void A_file_beyond_the_limit_is_refused_with_its_name_and_a_remedy()
    {
        using TemporaryFolder folder = new();
        string path = folder.Write("long.yaml", new string('a', 16_000_001));

        Assert.Equal($"the file `{path}` is longer than 16000000 bytes; check that it is the right file, or shorten it",
            Assert.Single(ScenarioReader.Read(path).Errors).Message);
    }

    [Theory]
    [InlineData("```yaml\nname: a\n```\n", 1, "fence of a block of Markdown")]
    [InlineData("schema: a\nname:\u00a0a\nseed: 1\n", 2, "no-break space")]
    public void A_slip_of_pasting_is_named_with_its_line(string text, int line, string cause)
    {
        ScenarioError error = Assert.Single(ScenarioReader.ReadText(text, "pasted.yaml").Errors);

        Assert.Equal(line, error.Line);
        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("True", true)]
    [InlineData("FALSE", false)]
    public void Truth_values_have_the_spellings_of_YAML(string written, bool meant) =>
        Assert.Equal(meant, ScenarioReader.Read("quickstart", [$"consensus.preVote={written}"]).Experiment!.Consensus.PreVote);

    [Fact]
    public void Many_misspelt_nodes_of_a_large_deployment_get_their_hints()
    {
        string faults = string.Join(", ", Enumerable.Range(1, 1_000).Select(i => $"{{ at: 1s, restart: busness-{i} }}"));

        ScenarioReading reading = ScenarioReader.Read("quickstart", ["deployment.containers[1].count=2000", $"faults=[{faults}]"]);

        Assert.Contains("did you mean `business-7`?", reading.Errors[6].Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Too_many_values_are_rejected() =>
        Assert.Contains("more than 250000 values",
            Assert.Single(ScenarioReader.ReadText("a: [" + string.Concat(Enumerable.Repeat("1,", 250_000)) + "1]",
                "many.yaml").Errors).Message, StringComparison.Ordinal);

    [Fact]
    public void Many_errors_are_truncated_and_counted()
    {
        string text = string.Concat(Enumerable.Range(0, 5_000).Select(i => $"x{i}: 1\n"));
        IReadOnlyList<ScenarioError> errors = ScenarioReader.ReadText(text, "many.yaml").Errors;
        Assert.Equal(ScenarioErrors.Limit + 1, errors.Count);
        Assert.Contains("more; correct these first", errors[^1].Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a: &a [1, 1]\nb: *a\n", "anchors")]
    [InlineData("a: *a\n", "aliases")]
    [InlineData("a: !!binary x\n", "tags")]
    public void YAML_features_that_could_expand_a_file_are_rejected(string text, string named) =>
        Assert.Contains(named, Assert.Single(ScenarioReader.ReadText(text, "grow.yaml").Errors).Message, StringComparison.Ordinal);

    [Fact]
    [Trait("Category", "property")]
    public void Random_overrides_are_read_without_an_exception() => Gen.String[0, 60].Sample(text =>
        Assert.NotNull(ScenarioReader.Read("option-b", [text, $"consensus.{text}", $"workload.stages{text}=1"])), iter: 200);
}
