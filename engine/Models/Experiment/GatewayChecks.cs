using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>How the gateway checks that nodes are ready. A rollout writes these values, and simulated clients fail over as late as they
/// imply.</summary>
public static class GatewayChecks
{
    /// <summary>Failed checks in a row after which a node gets no clients, and loses those that it has.</summary>
    public const int Failures = 3;

    /// <summary>Passed checks in a row after which it gets clients again.</summary>
    public const int Passes = 2;

    /// <summary>The pause between two checks. A check also waits this long for its connection.</summary>
    public static Duration Interval { get; } = Duration.FromSeconds(1);

    /// <summary>How long a check waits for the answer once it is connected.</summary>
    public static Duration AnswerTimeout { get; } = Duration.FromMilliseconds(1500);

    /// <summary>The longest time until the gateway gives up a node whose machine is gone: a pause and a vain attempt to connect for
    /// each check.</summary>
    public static Duration FailoverDelay { get; } = Interval * (2L * Failures);

    /// <summary>How long clients that fail over keep trying a lost gateway before they turn to another. It is a guess of their timeout for
    /// connecting, or of the time until DNS drops the address. No rollout sets it.</summary>
    public static Duration SwitchDelay { get; } = Duration.FromSeconds(5);

    /// <summary>Whether the clients of a run check readiness. Other runs save the messages of that protocol.</summary>
    public static bool AreRun(ExperimentDefinition experiment) => experiment.Workload.FailsOver;
}
