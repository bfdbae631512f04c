using System.Text.Json.Nodes;
using Aurigraph.History.Regression;
using Aurigraph.Runs.Tests;

namespace Aurigraph.History.Tests.Regression;

public sealed class GoldenFileTests : IDisposable
{
    private readonly ScenarioFolder _folder = new();
    private readonly Golden _golden = Golden.Of(SmallRun.Run, SmallRun.Scenario.Reading.ResolvedYaml);

    private string Place => _folder["small.golden.json"];

    [Fact]
    public void A_golden_file_reads_back_as_written()
    {
        GoldenFile.Write(Place,
            _golden with { Figures = new Dictionary<string, double?>(_golden.Figures) { ["none"] = null, ["third"] = 1.0 / 3 } });
        Golden read = GoldenFile.Read(Place);

        Assert.Empty(GoldenComparison.Differences(_golden, read, null));
        Assert.Null(read.Figures["none"]);
        Assert.Equal(1.0 / 3, read.Figures["third"]);
        Assert.Equal(_golden.Shortened().Scenario, read.Scenario);
        Assert.Equal(["small.golden.json"], _folder.Entries);
    }

    [Fact]
    public void Writing_replaces_an_earlier_file_atomically()
    {
        File.WriteAllText(Place, new string('x', 1_000_000));
        GoldenFile.Write(Place, _golden);

        Assert.Equal(_golden.TraceHash, GoldenFile.Read(Place).TraceHash);
    }

    [Theory]
    [InlineData("version")]
    [InlineData("traceHash")]
    [InlineData("figures")]
    [InlineData("scenario")]
    [InlineData("blocks")]
    public void A_missing_or_null_part_is_an_error(string part)
    {
        Damaged(g => g.Remove(part));
        Damaged(g => g[part] = null);
    }

    [Fact]
    public void Another_schema_missing_figures_and_gaps_in_lists_are_errors()
    {
        Damaged(g => g["schema"] = "aurigraph.sim/golden/3");
        Damaged(g => g["figures"] = new JsonObject());
        Damaged(g => g["scenario"]!.AsArray().Add((JsonNode?)null));
        Damaged(g => g["blocks"]!.AsArray().Add((JsonNode?)null));
        Damaged(g => g["blocks"]![0]!.AsObject().Remove("hash"));
        Damaged(g => g["blocks"]![0]!["deliveries"] = "many");
    }

    [Fact]
    public void A_missing_file_is_reported_with_the_advice_to_record()
    {
        Assert.Contains("does not exist; record it first", Assert.Throws<GoldenFileException>(() => GoldenFile.Read(Place)).Message,
            StringComparison.Ordinal);
        Assert.Contains("does not exist; record it first",
            Assert.Throws<GoldenFileException>(() => GoldenFile.Read(_folder["no/where.json"])).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_oversized_file_is_not_read()
    {
        using (FileStream file = File.Create(Place))
            file.SetLength(GoldenFile.BytesMax + 1);

        Assert.Contains("longer than", Assert.Throws<GoldenFileException>(() => GoldenFile.Read(Place)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unwritable_path_is_rejected_before_and_during_writing()
    {
        string nowhere = _folder["no/where.json"];

        Assert.Contains("cannot be written", Assert.Throws<GoldenFileException>(() => GoldenFile.EnsureWritable(nowhere)).Message,
            StringComparison.Ordinal);
        Assert.Contains("cannot be written", Assert.Throws<GoldenFileException>(() => GoldenFile.Write(nowhere, _golden)).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Checking_whether_a_path_is_writable_leaves_nothing_behind()
    {
        GoldenFile.EnsureWritable(Place);

        Assert.Empty(_folder.Entries);
    }

    [Fact]
    public void The_golden_file_is_next_to_its_scenario_or_in_the_current_folder_for_catalog_scenarios()
    {
        File.WriteAllText(_folder["a.yaml"], "");

        Assert.Equal(_folder["small.golden.json"], GoldenFile.PathFor(_folder["a.yaml"], "small"));
        Assert.Equal("option-b.golden.json", GoldenFile.PathFor("option-b", "option-b"));
    }

    public void Dispose() => _folder.Dispose();

    private void Damaged(Action<JsonObject> damage)
    {
        GoldenFile.Write(Place, _golden);
        JsonObject json = JsonNode.Parse(File.ReadAllText(Place))!.AsObject();
        damage(json);
        File.WriteAllText(Place, json.ToJsonString());
        Assert.Contains("record it again", Assert.Throws<GoldenFileException>(() => GoldenFile.Read(Place)).Message,
            StringComparison.Ordinal);
    }
}
