using System.Text.RegularExpressions;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Sessions;

/// <summary>Takes the export out of the runs that must not use it.</summary>
internal static partial class ExportUses
{
    /// <summary>The settings for the nodes of a run.</summary>
    public static LiveSettings ForNodes(this ExportUse use, LiveSettings live) =>
        use == ExportUse.Export ? live : live with { Services = live.Services with { Postgres = null } };

    /// <summary>The services that a run checks before it starts.</summary>
    public static LiveServices Required(this ExportUse use, LiveServices services) =>
        use == ExportUse.None ? services with { Postgres = null } : services;

    /// <summary>The resolved text of a scenario, without the export unless the nodes' settings have one. An override cannot remove a
    /// key.</summary>
    public static string YamlFor(ScenarioReading reading, LiveSettings live)
    {
        if (live.Services.Postgres is not null || reading.Experiment!.Live.Services.Postgres is null)
            return reading.ResolvedYaml;
        string yaml = PostgresKey().Replace(reading.ResolvedYaml, "");
        return ScenarioReader.ReadText(yaml, LiveSession.ScenarioName).Experiment is { Live.Services.Postgres: null }
            ? yaml : throw new InvariantException("`live.postgres` cannot be taken out of the resolved scenario.");
    }

    /// <summary>The key, with its section if that has no other: an empty one is not valid.</summary>
    [GeneratedRegex(@"^live:\n  postgres:.*\n(?! )|^  postgres:.*\n", RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex PostgresKey();
}
