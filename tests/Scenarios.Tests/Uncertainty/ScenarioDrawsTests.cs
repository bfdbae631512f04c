using Aurigraph.Capacity.Draws;
using Aurigraph.Scenarios.Uncertainty;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Uncertainty;

/// <summary>A draw reads only what its inputs change. It must give what a reading of the whole scenario gives.</summary>
public sealed class ScenarioDrawsTests
{
    // Each group that a builder completes depends on an input elsewhere: links on the default link, costs on the scheme, and so on.
    private const string Entangled = """
        schema: aurigraph.sim/1
        name: entangled
        duration: { value: 20s, range: [10s, 40s], source: a guess }
        deployment: three.yaml
        network:
          latencyMatrix: pings.csv
          default:
            latency: { distribution: empirical, file: samples.csv }
            loss: { value: 0.001, range: [0.0001, 0.01], source: a guess }
          links: [ { from: validator-1, to: validator-2 } ]
        consensus: { electionTimeout: 150ms, heartbeat: { value: 40ms, range: [10ms, 400ms], source: a guess } }
        crypto: { scheme: { value: ed25519, among: [none, ed25519, ml-dsa-65], source: a guess } }
        costs: { base: unknown-disk, verifySignature: { ed25519: { value: 50us, uncertainty: 50% } } }
        runtime: { base: { value: 100MB, among: [100MB, 120MB], source: a guess } }
        storage: { dataSize: { value: 2GB, among: [1GB, 2GB], source: a guess } }
        workload:
          arrival: { trace: load.csv }
          stages: [ { rate: { value: 1K/s, range: [100/s, 5K/s], source: a guess }, for: rest } ]
        faults: [ { at: { value: 8s, range: [6s, 12s], source: a guess }, crash: validator-3 } ]
        """;

    private const string Three = """
        containers:
          - { role: validator, count: { value: 3, among: [2, 3, 5], source: a guess }, cores: 2, memory: 2GB, region: east }
          - { role: business, cores: { value: 2, range: [1, 8], source: a guess }, memory: 2GB, region: west }
        """;

    public static TheoryData<string> Scenarios =>
    [
        .. Catalog.BuiltIn.Scenarios().Select(s => s.Name),
        .. RepositoryFolder.Files("samples", "*.yaml")
            .Where(f => f.Split('/')[1] is not ("sweeps" or "scale" or "assets" or "smallbank" or "testing")),
    ];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void Draws_of_the_catalog_and_the_samples_equal_full_readings(string name)
    {
        ScenarioReading reading = ScenarioReader.Read(name.Contains('/', StringComparison.Ordinal) ? RepositoryFolder.PathOf(name) : name);

        Assert.Contains(Compared(reading, 3), draw => draw.Experiment is not null);
    }

    [Fact]
    public void Draws_of_choices_lists_parts_and_files_equal_full_readings_and_have_their_errors()
    {
        using var folder = new TemporaryFolder();

        List<ScenarioDraw> draws = Compared(ReadEntangled(folder), 60);

        Assert.Contains(draws, draw => draw.Experiment is not null);
        Assert.Contains(draws, draw => draw.Error.Contains("consensus.heartbeat", StringComparison.Ordinal));
        Assert.Contains(draws, draw => draw.Error.Contains("validator-3", StringComparison.Ordinal));
    }

    [Fact]
    public void Draws_on_several_threads_equal_full_readings()
    {
        var draws = (ScenarioDraws)ScenarioReader.Read("baseline").Draws!;

        Assert.All(Points(draws.Inputs.Count, 12).ToList().AsParallel().Select(point => (point, draws.At(point))).ToList(),
            drawn => Assert.Equal(ExperimentText.Of(draws.ReadInFull(drawn.point)), ExperimentText.Of(drawn.Item2)));
    }

    [Fact]
    public void Only_the_first_draw_reads_files_of_measurements()
    {
        using var folder = new TemporaryFolder();
        IScenarioDraws draws = ReadEntangled(folder).Draws!;
        _ = draws.At(new double?[draws.Inputs.Count]);

        foreach (string file in new[] { "pings.csv", "samples.csv", "load.csv" })
            File.Delete(folder[file]);

        Assert.Equal("", draws.At([.. draws.Inputs.Select(_ => (double?)0.5)]).Error);
    }

    private static ScenarioReading ReadEntangled(TemporaryFolder folder)
    {
        folder.Write("three.yaml", Three);
        folder.Write("pings.csv", "from,to,ms\neast,west,4\nwest,east,5\n");
        folder.Write("samples.csv", "ms\n1\n2\n3\n");
        folder.Write("load.csv", "time,tps\n0,100\n30,300\n60,200\n");
        ScenarioReading reading = ScenarioReader.Read(folder.Write("entangled.yaml", Entangled));
        Assert.Empty(reading.Errors);
        return reading;
    }

    private static List<ScenarioDraw> Compared(ScenarioReading reading, int count)
    {
        var draws = (ScenarioDraws)reading.Draws!;
        List<ScenarioDraw> compared = [];
        foreach (double?[] point in Points(draws.Inputs.Count, count))
        {
            compared.Add(draws.At(point));
            Assert.Equal(ExperimentText.Of(draws.ReadInFull(point)), ExperimentText.Of(compared[^1]));
        }
        return compared;
    }

    /// <summary>From one point to the next, a third of the inputs is drawn, a third is nominal, and a third stays as it was.</summary>
    private static IEnumerable<double?[]> Points(int inputs, int count)
    {
        var generator = new SeededGenerator(42);
        double?[] point = new double?[inputs];
        for (int i = 0; i < count; i++)
        {
            yield return point = [.. point.Select(before => generator.NextInt64(3) switch
            {
                0 => generator.NextDouble(),
                1 => null,
                _ => before,
            })];
        }
    }
}
