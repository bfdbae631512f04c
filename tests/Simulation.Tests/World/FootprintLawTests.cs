using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Each part of the memory of a real process follows its closed form. A test prices only the part that it is about.</summary>
public sealed class FootprintLawTests
{
    private const string NoStore = "storage: { engine: memory, cache: 1MB }";

    [Theory]
    [InlineData("container", 1)]
    [InlineData("node", 3)]
    public void An_idle_process_holds_its_runtime_nodes_and_connections(string process, int processes)
    {
        RunResult result = Run("memoryPerNode: 2MB, memoryPerConnection: 500KB", 1, NoStore, process: process);

        // A validator talks to two others and to the business node.
        Given.Within(0.001, (processes * 50e6) + (3 * (2e6 + (3 * 500e3))), Validators(result).MemoryPeak);
        Given.Within(0.001, 50e6 + 2e6 + (3 * 500e3), Business(result).MemoryPeak);
    }

    [Fact]
    public void A_large_container_adds_its_larger_young_generation()
    {
        RunResult result = Run("", 1, NoStore, memory: "8GB");

        // Eight cores get 32 MiB, of which the measured process has 8.
        Given.Within(0.001, 50e6 + (24 << 20), Business(result).MemoryPeak);
    }

    [Fact]
    public void Each_log_entry_adds_its_objects()
    {
        RunResult result = Run("memoryPerLogEntry: 10KB", 2_000, NoStore);

        Given.Within(0.06, 3 * result.Nodes[0].AppliedIndex * 10e3, Validators(result).Memory.Runtime - 50e6);
    }

    [Fact]
    public void Each_queued_transaction_adds_a_copy_and_its_objects_and_grows_the_young_generation()
    {
        RunResult result = Run(
            "memoryPerQueuedTransaction: 1KB, applyPerTransaction: 1ms", 50_000, NoStore + "\nmempool: { maxTransactions: 20K }");

        double young = (9 * ((20_000 * 250) + Business(result).Memory.Bodies)) - (8 << 20);
        Given.Within(0.02, (20_000 * (250 + 250 + 1_000)) + young, Business(result).MemoryPeak - Business(result).Memory.Bodies - 50e6);
    }

    [Theory]
    [InlineData(100_000, (3 * 10e6) + 5e6)]
    [InlineData(1, 0)]
    public void Garbage_levels_off_under_load_and_needs_load(int rate, double garbage)
    {
        RunResult result = Run("memoryBodyGarbage: 10MB, memoryLedgerGarbage: 5MB", rate, NoStore);

        Given.Within(0.01, 50e6 + garbage, Validators(result).Memory.Runtime);
    }

    [Theory]
    [InlineData("200MB", 3 * 60.1e6)] // On each node, 20,000 lookups in 1M x 125 B / 4,096 B = 30,518 blocks touch 48.1 % of them.
    [InlineData("20MB", 20e6)]
    public void The_cache_fills_with_the_blocks_that_lookups_touch(string cache, double cached)
    {
        RunResult result = Run("", 2_500, $"storage: {{ cache: {cache} }}", accounts: "1M");

        Given.Within(0.05, cached, Validators(result).Memory.StateCache);
    }

    [Fact]
    public void Each_node_holds_all_balances() =>
        Assert.Equal(3 * 24_000_000, Validators(Run("", 1, "storage: { state: memory }", accounts: "1M")).Memory.StateCache);

    [Theory]
    [InlineData("64MB", 2, 3.3e6)] // 10,000 transactions write two accounts of 125 + 40 B each.
    [InlineData("1MB", 2, 1e6)]
    [InlineData("1MB", 1, 0.5e6)]
    public void A_write_buffer_fills_and_is_flushed(string size, int count, double most)
    {
        RunResult result = Run("", 2_500, $"storage: {{ writeBuffer: {size}, writeBuffers: {count}, cache: 1MB }}", accounts: "1M");

        Given.Within(0.06, most, Business(result).Memory.WriteBuffer);
    }

    [Fact]
    public void Overload_is_refused_and_kills_no_container()
    {
        RunResult result = Run(
            "memoryPerQueuedTransaction: 1KB, memoryBodyGarbage: 1GB, applyPerTransaction: 1ms", 300_000,
            "storage: { cache: 8MB, writeBuffer: 4MB, nonces: any }\nmempool: { maxBytes: 1GB }", memory: "200MB");

        Assert.True(result.Throughput.Rejections["overloaded"] > 0);
        Assert.All(result.Containers, c => Assert.Equal(0, c.MemoryKills));
        // The idle process has 50 MB, and the load fills the 70 MB of heap that the budget leaves for it.
        Assert.InRange(Business(result).MemoryPeak, 120e6, 160e6);
    }

    [Theory]
    [InlineData("900MB", 0)]
    [InlineData("960MB", 1)]
    public void Other_software_kills_a_container_only_if_it_takes_what_the_process_holds(string taken, int kills)
    {
        RunResult result = Run("", 1, $"faults: [{{ at: 2s, memory: business-container-1, take: {taken}, for: 1s }}]");

        Assert.Equal(kills, Business(result).MemoryKills);
    }

    [Fact]
    public void A_crashed_process_holds_nothing_until_it_starts_again()
    {
        RunResult result = Run("", 2_500, "faults: [{ at: 1.5s, crash: validator-container-1, restartAfter: 2s }]", accounts: "1M");

        IReadOnlyList<ResourceRow> rows = result.Resources[0].Rows;
        Assert.Equal(0, rows[2].Memory.Total);
        Assert.InRange(rows[3].Memory.Runtime, 50e6, 70e6);
    }

    private static ContainerFigures Validators(RunResult result) => result.Containers[0];

    private static ContainerFigures Business(RunResult result) => result.Containers[1];

    private static RunResult Run(
        string costs, int rate, string more, string process = "container", string accounts = "10", string memory = "1GB") =>
        Given.Result($$"""
            warmup: 1s
            duration: 3s
            drain: 1s
            deployment:
              process: {{process}}
              containers:
                - { role: validator, nodes: 3, cores: 2, memory: 2GB }
                - { role: business, cores: 8, memory: {{memory}} }
            network: ideal
            crypto: { scheme: none }
            costs: { base: free, memoryPerProcess: 50MB, {{costs}} }
            {{more}}
            workload: { arrival: constant, accounts: { count: {{accounts}} }, stages: [ { rate: {{rate}}/s, for: rest } ] }
            """);
}
