namespace Aurigraph.History;

/// <summary>What identifies a result.</summary>
/// <param name="Command">The command that produced it, such as <c>run</c>.</param>
/// <param name="Scenario">Name of the scenario; of all scenarios of a study, separated by commas.</param>
/// <param name="ScenarioHash">Hash of the resolved scenario without its seed: equal for runs that differ only in the seed.</param>
/// <param name="Mode"><c>simulation</c> or <c>live</c>.</param>
/// <param name="Version">Version of the program.</param>
/// <param name="Build">Hash of the program's code, 8 hex digits. Builds of one version can differ.</param>
/// <param name="Seed">The seed; of a study, its first seed.</param>
/// <param name="ExitCode">Exit code of the command: 0 if all conditions hold.</param>
/// <param name="Folder">Folder with the report; empty if there is none. A later run may have replaced it.</param>
public sealed record ResultFacts(string Command, string Scenario, string ScenarioHash, string Mode, string Version, string Build,
    ulong Seed, int ExitCode, string Folder)
{
    /// <summary>Whether the command was cancelled, so that the figures are partial.</summary>
    public bool IsPartial => ExitCode == 130;

    /// <summary>Whether it is a capacity study rather than a run.</summary>
    public bool IsStudy => Command == "capacity";

    /// <summary>Whether it was simulated, so that the same seed gives the same figures.</summary>
    public bool IsSimulated => Mode == "simulation";

    /// <summary>Whether another result comes from the same program and scenario, with any seed.</summary>
    internal bool Repeats(ResultFacts other) =>
        (IsStudy, ScenarioHash, Mode, Version, Build) == (other.IsStudy, other.ScenarioHash, other.Mode, other.Version, other.Build);
}
