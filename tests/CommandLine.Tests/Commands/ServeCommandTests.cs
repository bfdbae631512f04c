using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.History.Explorer;
using Aurigraph.Runs.Tests;
using Aurigraph.Runs.Tests.Browser;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>Asks a study of <c>capacity</c> in a browser.</summary>
[Trait("Category", "live")]
public sealed class ServeCommandTests
{
    private const string Slow = """
        schema: aurigraph.sim/1
        name: slow
        duration: 4s
        costs: { base: skylake-2ghz-ssd, applyPerTransaction: 1ms }
        deployment:
          containers:
            - { role: validator, cores: 2, memory: 2GB }
            - { role: business, cores: 2, memory: 2GB }
        batching: { maxDelay: 30ms }
        workload: { stages: [ { rate: 100/s, for: rest } ] }

        """;

    /// <summary>The two studies have separate caches, so the browser cannot get its figures from the command's simulations.</summary>
    [Requires(typeof(BrowserScript))]
    public async Task Three_controls_give_the_figures_of_the_command_line()
    {
        using var folder = ScenarioFolder.With("slow.yaml", Slow);
        string[] study = ["capacity", folder["slow.yaml"], "--set", "seed=7", "--slo", "finality.p95 < 90ms", "--quiet"];
        (await CommandCall.RunAnywhereAsync([.. study, "--out", folder["served/study"]])).Exits(0);
        (await CommandCall.RunAnywhereAsync(
            [.. study, "--what-if", "store=memory,validators=3,contract=1ms", "--out", folder["asked/study"]])).Exits(0);

        await using ExplorerServer server = await ExplorerServer.StartAsync(new ExplorerSettings(folder["served"]) { Port = 0 });

        BrowserScript.Run("questions.test.mjs", server.Address, ("ANSWER_FILE", folder["asked/study/capacity.json"]));
    }
}
