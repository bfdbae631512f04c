using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>Random disk losses, each followed by the crash of another validator. A run has several losses, each complete before the
/// next.</summary>
internal sealed class WipePlan
{
    private const double Begin = 2;

    private readonly bool _isShared;

    private WipePlan(double spacing, IReadOnlyList<Loss> losses, ulong seed, bool isShared) =>
        (Spacing, Losses, Seed, _isShared) = (spacing, losses, seed, isShared);

    /// <summary>Three, or five in containers of two, two and one: a quorum must keep its data when a container loses its disks.</summary>
    public int Validators => _isShared ? 5 : 3;

    /// <summary>Time between losses, seconds.</summary>
    public double Spacing { get; }

    /// <summary>The losses.</summary>
    public IReadOnlyList<Loss> Losses { get; }

    /// <summary>Seed of the simulation.</summary>
    public ulong Seed { get; }

    /// <summary>How long the load lasts, seconds.</summary>
    public double LoadSeconds => Begin + (Spacing * Losses.Count);

    /// <summary>Draws a plan.</summary>
    /// <param name="seed">Seed of the plan.</param>
    /// <param name="round">Number of the round.</param>
    /// <param name="losses">Number of losses.</param>
    /// <param name="spacing">Time between losses, seconds. All crashes and restarts of a loss happen within about 3.6 s.</param>
    /// <param name="isShared">Whether validators share processes. Every other loss then hits a whole container.</param>
    public static WipePlan Draw(ulong seed, int round, int losses, double spacing, bool isShared)
    {
        SeededGenerator draws = new SeededGenerator(seed).Derive("wipes", round);
        var drawn = new Loss[losses];
        for (int i = 0; i < losses; i++)
        {
            double at = Begin + (i * spacing) + Between(draws, 0, 0.5);
            long wiped = draws.NextInt64(3);
            double pause = Between(draws, 0.1, 0.6);
            // The other validator dies before the first restarts, while it catches up, or after that.
            double dies = at + Between(draws, 0.05, 2.5);
            drawn[i] = new Loss(Name(wiped), at, pause, Name(wiped + 1 + draws.NextInt64(2)), dies, Between(draws, 0.1, 0.6));
            if (isShared)
                drawn[i] = InSharedProcesses(drawn[i], draws, wipesContainer: (round + i) % 2 == 0);
        }
        return new WipePlan(spacing, drawn, draws.NextUInt64() % 1_000_000, isShared);
    }

    /// <summary>The scenario with these losses.</summary>
    public string ToScenario(double rate) => FormattableString.Invariant($$"""
        schema: aurigraph.sim/1
        name: wipes
        seed: {{Seed}}
        warmup: 1s
        duration: {{LoadSeconds - 1}}s
        drain: 30s
        deployment:
          containers:
            - { role: validator, count: 2, nodes: {{(_isShared ? 2 : 1)}}, cores: 2, memory: 1GB }
            - { role: validator, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 500ms, heartbeat: 100ms }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        runtime: { base: 50MB }
        crypto: { scheme: none }
        workload:
          accounts: { count: 1K, skew: none }
          stages: [ { rate: {{rate:0}}/s, for: rest } ]
        faults:
        {{string.Join('\n', Losses.Select(l => l.ToYaml()))}}

        """);

    /// <summary>Aims a loss at a container of two or at one of its nodes. The crash hits the other such container or one of its nodes, or
    /// the node beside the wiped one.</summary>
    private static Loss InSharedProcesses(Loss loss, SeededGenerator draws, bool wipesContainer)
    {
        int wiped = (int)draws.NextInt64(4);
        int far = wiped ^ 2;
        string[] others = [ContainerOf(far), NodeOf(far), NodeOf(wiped ^ 1)];
        return loss with
        {
            Wiped = wipesContainer ? ContainerOf(wiped) : NodeOf(wiped),
            Other = others[draws.NextInt64(wipesContainer ? 2 : 3)],
        };

        static string NodeOf(int index) => NodeId.Validator(index + 1).ToString();

        static string ContainerOf(int index) => $"validator-container-{(index / 2) + 1}";
    }

    private static string Name(long number) => string.Create(CultureInfo.InvariantCulture, $"validator-{(number % 3) + 1}");

    private static double Between(SeededGenerator draws, double least, double most) =>
        Math.Round(least + draws.NextDuration(Duration.Zero, Duration.FromSeconds(most - least)).Seconds, 3);

    /// <summary>A validator or a container of them loses its disk, and another one crashes.</summary>
    /// <param name="Wiped">The validator that loses its disk.</param>
    /// <param name="At">Time of the crash, seconds from the start of the load.</param>
    /// <param name="Pause">Time until its restart, seconds.</param>
    /// <param name="Other">The validator that crashes afterwards.</param>
    /// <param name="Dies">Time of the crash, seconds from the start of the load.</param>
    /// <param name="OtherPause">Time until the restart of the other validator, seconds.</param>
    internal sealed record Loss(string Wiped, double At, double Pause, string Other, double Dies, double OtherPause)
    {
        /// <summary>As items of <c>faults</c>.</summary>
        public string ToYaml() => string.Create(CultureInfo.InvariantCulture,
            $"  - {{ at: {At * 1000:0}ms, crash: {Wiped}, restartAfter: {Pause * 1000:0}ms, disk: wiped }}\n  - {{ at: {Dies * 1000:0}ms, crash: {Other}, restartAfter: {OtherPause * 1000:0}ms }}");
    }
}
