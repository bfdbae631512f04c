using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;

namespace Aurigraph.Tests.Support;

/// <summary>Says why a test cannot run on this machine.</summary>
internal static class Obstacles
{
    // Some probes mount a disk or make network namespaces, so each runs once.
    private static readonly ConcurrentDictionary<object, Lazy<string?>> Known = new();

    /// <summary>The reason for the first need that is not met; null if all are. See <see cref="RequiresAttribute"/>.</summary>
    public static string? First(params object[] needs) => needs
        .Select(need => Known.GetOrAdd(need, key => new Lazy<string?>(() => Probe(key))).Value)
        .FirstOrDefault(obstacle => obstacle is not null);

    private static string? Probe(object need) => need switch
    {
        string program => OfProgram(program),
        Type type when type.GetProperty("Obstacle") is { } obstacle => (string?)obstacle.GetValue(null),
        Need.Linux => Unless(OperatingSystem.IsLinux(), "This works only on Linux."),
        Need.Signals => OfSignals(),
        Need.SwitchableFusedMultiply => OfFusedMultiply(),
        Need.Strace => OfProgram("strace") ?? Unless(MayTrace(), "This system does not let strace trace a process."),
        Need.Chromium => Unless(ProgramOnPath.Chromium is not null, "There is no chromium, chromium-browser or google-chrome on PATH."),
        Need.Postgres => Unless(ProgramOnPath.PostgresFolder is not null, "There is no initdb of PostgreSQL on PATH or in Debian's folder."),
        Need.ComposePlugin => OfProgram("docker") ?? Unless(HasComposePlugin(), "docker has no plug-in compose."),
        Need.RaftTranscripts => Unless(ExternalData.RaftTranscripts is not null, $"{ExternalData.Variable} names no folder with etcd-raft."),
        Need.PorcupineHistories =>
            Unless(ExternalData.PorcupineHistories is not null, $"{ExternalData.Variable} names no folder with porcupine."),
        _ => throw new ArgumentException($"{need} is not a program, a Need or a type with a public property Obstacle.", nameof(need)),
    };

    private static string? Unless(bool isMet, string obstacle) => isMet ? null : obstacle;

    private static string? OfProgram(string name)
    {
        string source = name switch
        {
            "etcd" => " (Debian: package etcd-server)",
            "promtool" => " (Debian: package prometheus)",
            "prometheus" or "redis-server" or "strace" or "haproxy" => $" (Debian: package {name})",
            "jaeger-all-in-one" or "docker-compose" => " (conda-forge has it)",
            _ => "",
        };
        return Unless(ProgramOnPath.Find(name) is not null, $"There is no program named {name} on PATH{source}.");
    }

    private static string? OfSignals()
    {
        const string Status = "/proc/self/status";
        const string Ignored = "SigIgn:";
        const ulong InterruptBit = 1 << 1;
        if (OperatingSystem.IsWindows())
            return "Windows has no signals to send.";
        string? line = File.Exists(Status) ? File.ReadLines(Status).FirstOrDefault(l => l.StartsWith(Ignored, StringComparison.Ordinal)) : null;
        ulong ignored = line is null ? 0 : ulong.Parse(line[Ignored.Length..], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
        return Unless((ignored & InterruptBit) == 0,
            "This process was started with SIGINT ignored (a background job of a shell), and so would be the command.");
    }

    private static string? OfFusedMultiply()
    {
        if (!OperatingSystem.IsLinux() || RuntimeInformation.RuntimeIdentifier.Contains("musl", StringComparison.Ordinal))
            return "The C library is not glibc, so it ignores GLIBC_TUNABLES.";
        if (RuntimeInformation.ProcessArchitecture != System.Runtime.InteropServices.Architecture.X64)
            return "The tunable names features of x64 processors.";
        return Unless(Fma.IsSupported, "The processor has no fused multiply-add to turn off.");
    }

    private static bool MayTrace()
    {
        using var strace = Process.Start("strace", ["-o", "/dev/null", "true"]);
        strace.WaitForExit();
        return strace.ExitCode == 0;
    }

    private static bool HasComposePlugin()
    {
        string own = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".docker");
        string[] homes = [own, "/usr/libexec/docker", "/usr/lib/docker", "/usr/local/lib/docker", "/usr/local/libexec/docker"];
        return homes.Any(home => File.Exists(Path.Combine(home, "cli-plugins", "docker-compose")));
    }
}
