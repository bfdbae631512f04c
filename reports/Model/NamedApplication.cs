using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;

namespace Aurigraph.Reports.Model;

/// <summary>The user's application that a result is about. Null stands for the built-in one, which results do not name.</summary>
internal sealed record NamedApplication(string Name, int Version)
{
    private const string Field = "application";

    public static NamedApplication? Of(ExperimentDefinition scenario) =>
        scenario.OwnApplication() is { } own ? new(own.Name, own.Version) : null;

    public static NamedApplication? Of(RunResult result) =>
        result is { ApplicationName: { } name, ApplicationVersion: { } version } ? new(name, version) : null;

    /// <summary>The one that a stored result has from <see cref="AddTo"/>.</summary>
    public static NamedApplication? In(JsonObject document) =>
        document[Field] is JsonObject stored && ResultFile.Text(stored["name"]) is { } name
            && stored["version"] is JsonValue number && number.TryGetValue(out int version) ? new(name, version) : null;

    /// <summary>Adds a sentence on the application to a verdict on some scenarios. A program has at most one of its own.</summary>
    public static string After(string verdict, params IReadOnlyList<ExperimentDefinition> scenarios)
    {
        ExperimentDefinition[] selecting = [.. scenarios.Where(scenario => scenario.OwnApplication() is not null)];
        if (selecting.Length == 0)
            return verdict;
        string whose = selecting.Length == scenarios.Count ? "" : $" of {string.Join(", ", selecting.Select(scenario => scenario.Name))}";
        return $"{verdict.TrimEnd('.')}. The application{whose} is {Of(selecting[0])}.";
    }

    public void AddTo(JsonObject document) => document[Field] = new JsonObject { ["name"] = Name, ["version"] = Version };

    public override string ToString() => FormattableString.Invariant($"{Name} version {Version}");
}
