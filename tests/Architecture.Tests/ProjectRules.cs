namespace Aurigraph.Architecture.Tests;

/// <summary>Lists which projects and packages each project may reference.</summary>
internal static class ProjectRules
{
    /// <summary>Rules of all product projects, by folder.</summary>
    public static IReadOnlyDictionary<string, ProjectRule> ByFolder { get; } =
        new SortedDictionary<string, ProjectRule>(StringComparer.Ordinal)
    {
        ["engine/Foundation/Units"] = new(true, [], []),
        ["engine/Protocol/Consensus"] = new(true, ["engine/Foundation/Units"], []),
        ["engine/Foundation/Measurement"] = new(true, ["engine/Foundation/Units"], []),
        ["engine/Protocol/Ordering"] = new(true, ["engine/Protocol/Consensus", "engine/Foundation/Units"], []),
        ["engine/Protocol/Node"] = new(true, ["engine/Protocol/Consensus", "engine/Foundation/Measurement", "engine/Protocol/Ordering"], ["Akka"]),
        ["engine/Protocol/Checkers"] = new(true, ["engine/Protocol/Consensus", "engine/Foundation/Measurement"], []),
        ["engine/Protocol/Conformance"] = new(true, ["engine/Protocol/Consensus", "engine/Foundation/Units"], []),
        ["network-models"] = new(true, ["engine/Foundation/Units"], []),
        ["engine/Models/Experiment"] = new(true, ["engine/Protocol/Consensus", "engine/Foundation/Units", "network-models"], []),
        ["engine/Models/Capacity"] = new(false, ["engine/Models/Experiment", "engine/Foundation/Measurement"], ["MathNet.Numerics"]),
        ["engine/Tools/Calibration"] = new(false,
            ["engine/Worlds/Live/Crypto", "engine/Models/Experiment", "engine/Protocol/Node", "engine/Worlds/Storage", "scenarios/Format", "reports"], ["MathNet.Numerics"]),
        ["engine/Worlds/Live/Crypto"] = new(false, ["engine/Models/Experiment"], ["BouncyCastle.Cryptography", "NSec.Cryptography"]),
        ["engine/Worlds/Shared"] = new(true, ["engine/Protocol/Node", "engine/Models/Experiment", "engine/Protocol/Checkers"], []),
        ["engine/Worlds/Simulation"] = new(true, ["engine/Worlds/Shared"], []),
        ["engine/Worlds/Storage"] = new(false, ["engine/Protocol/Node", "engine/Models/Experiment"], ["RocksDB"]),
        ["engine/Worlds/Live"] = new(false, ["engine/Worlds/Shared", "engine/Worlds/Storage", "engine/Worlds/Live/Crypto"],
            ["Akka.Cluster", "Grpc.AspNetCore", "Npgsql", "OpenTelemetry.Exporter.OpenTelemetryProtocol", "StackExchange.Redis"]),
        ["engine/Tools/Rollout"] = new(false, ["engine/Models/Experiment"], []),
        ["engine/Tools/Runs"] = new(false, ["scenarios/Format", "engine/Worlds/Simulation", "engine/Worlds/Live", "engine/Tools/Calibration", "reports"], []),
        ["engine/Tools/History/Explorer"] = new(false, ["engine/Tools/History"], ["Microsoft.AspNetCore.OpenApi"]),
        ["engine/Tools/Fuzzing"] = new(false, ["engine/Tools/Runs"], []),
        ["engine/Tools/History"] = new(false, ["engine/Tools/Runs"], ["Microsoft.Data.Sqlite", "Npgsql"]),
        ["engine/Testing"] = new(false, ["engine/Worlds/Simulation", "reports", "scenarios/Format"],
            ["Akka", "CsvHelper", "MathNet.Numerics", "Microsoft.Extensions.FileSystemGlobbing", "xunit", "YamlDotNet"]),
        ["engine/Tools/History/Regression"] = new(false, ["engine/Tools/Runs"], []),
        ["engine/Tools/Rollout/Rehearsal"] = new(false, ["engine/Tools/Runs", "engine/Tools/Rollout"], []),
        ["engine/Tools/Studies"] = new(false, ["engine/Tools/Runs"], []),
        ["engine/Tools/Studies/Sweeps"] = new(false, ["engine/Tools/Runs"], []),
        ["reports"] = new(false, ["engine/Foundation/Measurement", "engine/Models/Experiment", "engine/Models/Capacity"],
            ["CsvHelper", "HarfBuzzSharp.NativeAssets.Linux", "MathNet.Numerics", "Parquet.Net", "ScottPlot", "SkiaSharp",
                "SkiaSharp.HarfBuzz", "SkiaSharp.NativeAssets.Linux.NoDependencies", "Spectre.Console"]),
        ["scenarios/Format"] = new(false, ["engine/Models/Experiment", "engine/Models/Capacity"], ["CsvHelper", "YamlDotNet"]),
        ["scenarios/CommandLine"] = new(false,
            ["engine/Protocol/Conformance", "engine/Tools/History/Explorer", "engine/Tools/Fuzzing", "engine/Tools/History", "engine/Tools/History/Regression", "engine/Tools/Rollout/Rehearsal",
                "engine/Tools/Studies", "engine/Tools/Studies/Sweeps"],
            ["Spectre.Console", "System.CommandLine"]),
    };
}

/// <summary>Allowed references of one project.</summary>
/// <param name="IsDeterministic">Whether its code runs in simulations, where clocks, threads and unseeded randomness are banned.</param>
/// <param name="References">Folders of the projects it may reference.</param>
/// <param name="Packages">Packages it may use, except analyzers.</param>
internal sealed record ProjectRule(bool IsDeterministic, IReadOnlyList<string> References, IReadOnlyList<string> Packages);
