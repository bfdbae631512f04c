using System.Globalization;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Scenarios.Machines;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Benchmarks.Projection;

/// <summary>Checks that less load never costs more. For each seed, it generates a need and orders machines for ten rates. With
/// simulations, a lower rate may cost 5 % more, and each order must also pass a plain run with another seed.</summary>
internal static class OrderStudy
{
    private const int Rates = 10;
    private const double ConfirmedExcessMax = 1.05;
    private const ulong OtherSeed = 1_234;

    /// <summary>Runs the study, and returns the exit code.</summary>
    /// <param name="arguments">The seeds, after the word <c>confirm</c> if the orders are to be simulated.</param>
    public static async Task<int> RunAsync(string[] arguments)
    {
        LocalRunner? jobs = arguments is ["confirm", ..] ? new(Environment.ProcessorCount) : null;
        ulong[] seeds = [.. arguments.Skip(jobs is null ? 0 : 1).Select(seed => ulong.Parse(seed, CultureInfo.InvariantCulture))];
        int failed = 0;
        foreach (ulong seed in seeds)
            failed += await CheckAsync(seed, jobs).ConfigureAwait(false) ? 0 : 1;
        Console.WriteLine($"{seeds.Length - failed} passed, {failed} failed");
        return failed == 0 ? 0 : 1;
    }

    private static async Task<bool> CheckAsync(ulong seed, LocalRunner? jobs)
    {
        SeededGenerator generator = new SeededGenerator(seed).Derive("need");
        T Pick<T>(params T[] values) => values[generator.NextInt64(values.Length)];
        (LossUnit? survive, int organisations, int? zones) = Pick<(LossUnit?, int, int?)>((null, 1, null), (LossUnit.Host, 1, null),
            (LossUnit.Zone, 1, 3), (LossUnit.Organisation, 3, null), (LossUnit.Organisation, 4, null), (null, 1, 3));
        var needs = new Needs(new DraftChoices($"seed-{seed}"))
        {
            Organisations = organisations,
            Zones = zones,
            Accounts = Pick(100_000, 1_000_000, 10_000_000),
            Retention = Pick<Duration?>(null, Duration.FromSeconds(86_400), Duration.FromSeconds(30 * 86_400)),
            Clients = Pick(null, null, "http"),
            Signatures = Pick(null, null, "ecdsa-p256", "ml-dsa-44"),
            Finality = Duration.FromMilliseconds(Pick(200, 500)),
        };
        ScenarioReading reading = ScenarioReader.ReadText(needs.Draft().Text(), "needs.yaml");
        var scenario = new LoadedScenario("needs.yaml", [], reading.Experiment!, reading);
        var rules = new PlanRules { Survive = survive, Machines = MachineFiles.OfCatalog(), Kept = Enum.GetValues<Safeguard>() };
        Threshold[] limits = [.. scenario.Experiment.Thresholds.Where(threshold => threshold.LimitedFinality is not null)];
        double tps = Pick(200, 1_000, 3_000) / (needs.Clients is null ? 1.0 : 4);
        Console.WriteLine($"seed {seed}: survive {survive}, {organisations} organisations, {zones ?? 1} zones, {needs.Accounts} accounts, "
            + $"retention {needs.Retention}, {needs.Clients ?? "grpc-batch"}, {needs.Signatures ?? "ed25519"}, p95 < {needs.Finality}");
        (double dearest, bool passes) = (0, true);
        for (int step = 0; step < Rates; step++, tps = Math.Round(tps * Pick(1.05, 1.3, 1.6, 2.2)))
        {
            var run = new PlanRun(scenario, new PlanTarget(tps, limits), rules, jobs) { IsBrief = true };
            PlanAnswer answer = await run.FindAsync(null).ConfigureAwait(false);
            double price = answer.Order is { Qualifies: true } order ? order.Design.Bill.Total : double.PositiveInfinity;
            bool isCheaper = dearest > price * (jobs is null ? 1 : ConfirmedExcessMax);
            bool isSustained = jobs is null || !answer.IsReached || await IsSustainedPlainlyAsync(answer.First, jobs).ConfigureAwait(false);
            Console.WriteLine(Invariant($"  {tps,8:0} TPS {price,9:0} USD after {answer.Failed.Count} failed simulations")
                + (isCheaper ? "; A LOWER RATE COSTS MORE" : "") + (isSustained ? "" : "; FAILS A PLAIN RUN"));
            (dearest, passes) = (Math.Max(dearest, price), passes && !isCheaper && isSustained);
        }
        return passes;
    }

    private static async Task<bool> IsSustainedPlainlyAsync(Plan design, LocalRunner jobs)
    {
        var window = Duration.FromSeconds(20);
        ExperimentDefinition plain =
            SteadyLoad.At(design.Trial!.Experiment, design.Target.Tps, OtherSeed, Duration.FromSeconds(2), DesignTrial.Warmup, window) with
            {
                Thresholds = design.Target.Thresholds(window),
            };
        RunResult result = await jobs.RunAsync(new SimulationJob(plain), CancellationToken.None).ConfigureAwait(false);
        return result.Thresholds.All(threshold => threshold.Passed);
    }
}
