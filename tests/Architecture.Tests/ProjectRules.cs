namespace Aurigraph.Architecture.Tests;

/// <summary>Lists which projects and packages each project may reference.</summary>
internal static class ProjectRules
{
    /// <summary>Rules of all product projects, by folder.</summary>
    public static IReadOnlyDictionary<string, ProjectRule> ByFolder { get; } =
        new SortedDictionary<string, ProjectRule>(StringComparer.Ordinal)
    {
        ["engine/Units"] = new(true, [], []),
        ["engine/Consensus"] = new(true, ["engine/Units"], []),
        ["engine/Measurement"] = new(true, ["engine/Units"], []),
        ["engine/Ordering"] = new(true, ["engine/Consensus", "engine/Units"], []),
        ["engine/Node"] = new(true, ["engine/Consensus", "engine/Measurement", "engine/Ordering"], ["Akka"]),
        ["engine/Checkers"] = new(true, ["engine/Consensus", "engine/Measurement"], []),
        ["engine/Conformance"] = new(true, ["engine/Consensus", "engine/Units"], []),
        ["network-models"] = new(true, ["engine/Units"], []),
        ["engine/Experiment"] = new(true, ["engine/Consensus", "engine/Units", "network-models"], []),
        ["engine/Capacity"] = new(false, ["engine/Experiment", "engine/Measurement"], ["MathNet.Numerics"]),
        ["engine/Calibration"] = new(false,
            ["engine/Crypto", "engine/Experiment", "engine/Node", "engine/Storage", "scenarios/Format", "reports"], ["MathNet.Numerics"]),
        ["engine/Crypto"] = new(false, ["engine/Experiment"], ["BouncyCastle.Cryptography", "NSec.Cryptography"]),
        ["engine/Worlds"] = new(true, ["engine/Node", "engine/Experiment", "engine/Checkers"], []),
        ["engine/Simulation"] = new(true, ["engine/Worlds"], []),
        ["engine/Storage"] = new(false, ["engine/Node", "engine/Experiment"], ["RocksDB"]),
        ["engine/Live"] = new(false, ["engine/Worlds", "engine/Storage", "engine/Crypto"],
            ["Akka.Cluster", "Grpc.AspNetCore", "Npgsql", "OpenTelemetry.Exporter.OpenTelemetryProtocol", "StackExchange.Redis"]),
        ["engine/Rollout"] = new(false, ["engine/Experiment"], []),
        ["engine/Runs"] = new(false, ["scenarios/Format", "engine/Simulation", "engine/Live", "engine/Calibration", "reports"], []),
        ["engine/Explorer"] = new(false, ["engine/History"], ["Microsoft.AspNetCore.OpenApi"]),
        ["engine/Fuzzing"] = new(false, ["engine/Runs"], []),
        ["engine/History"] = new(false, ["engine/Runs"], ["Microsoft.Data.Sqlite", "Npgsql"]),
        ["engine/Testing"] = new(false, ["engine/Simulation", "reports", "scenarios/Format"],
            ["Akka", "CsvHelper", "MathNet.Numerics", "Microsoft.Extensions.FileSystemGlobbing", "xunit", "YamlDotNet"]),
        ["engine/Regression"] = new(false, ["engine/Runs"], []),
        ["engine/Rehearsal"] = new(false, ["engine/Runs", "engine/Rollout"], []),
        ["engine/Studies"] = new(false, ["engine/Runs"], []),
        ["engine/Sweeps"] = new(false, ["engine/Runs"], []),
        ["reports"] = new(false, ["engine/Measurement", "engine/Experiment", "engine/Capacity"],
            ["CsvHelper", "HarfBuzzSharp.NativeAssets.Linux", "MathNet.Numerics", "Parquet.Net", "ScottPlot", "SkiaSharp",
                "SkiaSharp.HarfBuzz", "SkiaSharp.NativeAssets.Linux.NoDependencies", "Spectre.Console"]),
        ["scenarios/Format"] = new(false, ["engine/Experiment", "engine/Capacity"], ["CsvHelper", "YamlDotNet"]),
        ["scenarios/CommandLine"] = new(false,
            ["engine/Conformance", "engine/Explorer", "engine/Fuzzing", "engine/History", "engine/Regression", "engine/Rehearsal",
                "engine/Studies", "engine/Sweeps"],
            ["Spectre.Console", "System.CommandLine"]),
    };
}

/// <summary>Allowed references of one project.</summary>
/// <param name="IsDeterministic">Whether its code runs in simulations, where clocks, threads and unseeded randomness are banned.</param>
/// <param name="References">Folders of the projects it may reference.</param>
/// <param name="Packages">Packages it may use, except analyzers.</param>
internal sealed record ProjectRule(bool IsDeterministic, IReadOnlyList<string> References, IReadOnlyList<string> Packages);
