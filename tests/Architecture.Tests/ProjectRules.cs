namespace Aurigraph.Architecture.Tests;

/// <summary>Lists which projects and packages each project may reference.</summary>
internal static class ProjectRules
{
    private const string Units = "engine/Foundation/Units";
    private const string Measurement = "engine/Foundation/Measurement";
    private const string Applications = "engine/Foundation/Applications";
    private const string Consensus = "engine/Protocol/Consensus";
    private const string Ordering = "engine/Protocol/Ordering";
    private const string Node = "engine/Protocol/Node";
    private const string Checkers = "engine/Protocol/Checkers";
    private const string Conformance = "engine/Protocol/Conformance";
    private const string Experiment = "engine/Models/Experiment";
    private const string Capacity = "engine/Models/Capacity";
    private const string Shared = "engine/Worlds/Shared";
    private const string Simulation = "engine/Worlds/Simulation";
    private const string Storage = "engine/Worlds/Storage";
    private const string NativeStorage = "engine/Worlds/NativeStorage";
    private const string Live = "engine/Worlds/Live";
    private const string Runs = "engine/Tools/Runs";
    private const string Testbed = "engine/Tools/Testbed";
    private const string Calibration = "engine/Tools/Calibration";
    private const string Studies = "engine/Tools/Studies";
    private const string Fuzzing = "engine/Tools/Fuzzing";
    private const string Rollout = "engine/Tools/Rollout";
    private const string History = "engine/Tools/History";
    private const string Format = "scenarios/Format";

    /// <summary>The folders of <c>engine</c> that hold projects, lowest first. None refers to a later one.</summary>
    public static IReadOnlyList<string> Layers { get; } = ["Foundation", "Protocol", "Models", "Worlds", "Tools", "Testing"];

    /// <summary>Rules of all product projects, by folder.</summary>
    public static IReadOnlyDictionary<string, ProjectRule> ByFolder { get; } =
        new SortedDictionary<string, ProjectRule>(StringComparer.Ordinal)
    {
        [Units] = new(true, [], []),
        [Measurement] = new(true, [Units], []),
        [Applications] = new(true, [Units], []),
            [Consensus] = new(true, [Units], []),
        [Ordering] = new(true, [Consensus, Units], ["Blake3", "Blake3.Native"]),
        [Node] = new(true, [Applications, Consensus, Measurement, Ordering], ["Akka"]),
        [Checkers] = new(true, [Consensus, Measurement], []),
        [Conformance] = new(true, [Consensus, Units], []),
        ["network-models"] = new(true, [Units], []),
        [Experiment] = new(true, [Applications, Consensus, Units, "network-models"], []),
        [Capacity] = new(false, [Experiment, Measurement], ["MathNet.Numerics"]),
        [Shared] = new(true, [Node, Experiment, Checkers, Storage], []),
        [Simulation] = new(true, [Shared], []),
        [Storage] = new(true, [Node, Experiment], []),
        [NativeStorage] = new(false, [Storage], ["RocksDB"]),
        [Live] = new(false, [Shared, NativeStorage],
            ["Akka.Cluster", "BouncyCastle.Cryptography", "Grpc.AspNetCore", "Npgsql", "NSec.Cryptography",
                "OpenTelemetry.Exporter.OpenTelemetryProtocol", "Snappier", "StackExchange.Redis"]),
        ["reports"] = new(false, [Measurement, Experiment, Capacity],
            ["CsvHelper", "HarfBuzzSharp.NativeAssets.Linux", "MathNet.Numerics", "Parquet.Net", "ScottPlot", "SkiaSharp",
                "SkiaSharp.HarfBuzz", "SkiaSharp.NativeAssets.Linux.NoDependencies", "Spectre.Console"]),
        [Format] = new(false, [Experiment, Capacity], ["CsvHelper", "YamlDotNet"]),
        [Runs] = new(false, [Format, Simulation, "reports"], []),
        [Testbed] = new(false, [Runs, Live], []),
        [Calibration] = new(false, [Testbed], ["MathNet.Numerics"]),
        [Studies] = new(false, [Calibration], []),
        [Fuzzing] = new(false, [Conformance, Runs], []),
        [Rollout] = new(false, [Testbed], ["YamlDotNet"]),
        [History] = new(false, [Studies], ["Microsoft.AspNetCore.OpenApi", "Microsoft.Data.Sqlite", "Npgsql"]),
        ["engine/Testing"] = new(false, [Simulation, "reports", Format],
        [
            "Akka", "Blake3", "Blake3.Native", "CsvHelper", "MathNet.Numerics", "Microsoft.Extensions.FileSystemGlobbing", "xunit",
            "YamlDotNet",
        ]),
        ["scenarios/CommandLine"] = new(false, [Conformance, Fuzzing, History, Rollout, Studies], ["Spectre.Console", "System.CommandLine"]),
        ["scenarios/Library"] = new(false, ["scenarios/CommandLine"], [.. PackagesOf("scenarios/CommandLine")]),
    };

    /// <summary>The packages of a project and of all projects that it leads to.</summary>
    public static IEnumerable<string> PackagesOf(string folder) => ProjectFile.All.Where(project => project.Folder == folder)
        .SelectMany(project => project.Packages.Concat(project.References.SelectMany(PackagesOf))).Distinct();
}

/// <summary>Allowed references of one project.</summary>
/// <param name="IsDeterministic">Whether its code runs in simulations, where clocks, threads and unseeded randomness are banned.</param>
/// <param name="References">Folders of the projects it may reference.</param>
/// <param name="Packages">Packages it may use, except analyzers.</param>
internal sealed record ProjectRule(bool IsDeterministic, IReadOnlyList<string> References, IReadOnlyList<string> Packages);
