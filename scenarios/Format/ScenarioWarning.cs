namespace Aurigraph.Scenarios;

/// <summary>A warning about a setting that is valid but probably unwise. It does not stop a run, and reports show it.</summary>
/// <param name="Code">A stable identifier, such as <c>memory.does-not-fit</c>.</param>
/// <param name="Text">The warning as a sentence.</param>
public sealed record ScenarioWarning(string Code, string Text)
{
    /// <summary>The code for an override that changes nothing, because other keys replace it.</summary>
    public const string NoEffect = "set.no-effect";

    /// <summary>Whether the warning says that stated timers cause needless elections, on real nodes as much as in a simulation.</summary>
    public bool IsAboutTimers => Code is "consensus.timeout-within-round-trip" or "consensus.heartbeat-within-latency"
        or "consensus.one-lost-heartbeat" or "consensus.timeout-within-retransmission" or "consensus.narrow-timeout-range"
        or "consensus.timeout-within-disk-sync" or "host.quota-stall-near-timeout" or "runtime.pause-exceeds-timeout"
        or "runtime.pause-near-timeout";
}
