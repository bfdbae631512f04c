using Aurigraph.Rollout.Text;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Compose;

/// <summary>A service of a Compose file. Each property is the key of that name in the Compose specification; those with a value hold for
/// all our services.</summary>
internal sealed record ServiceDefinition(string Image)
{
    public string? PullPolicy { get; init; }

    public string? Hostname { get; init; }

    public Pairs? Labels { get; init; }

    public string? User { get; init; }

    public Words? Entrypoint { get; init; }

    public Words? Command { get; init; }

    public IReadOnlyDictionary<string, string>? Environment { get; init; }

    public Words? Secrets { get; init; }

    public IReadOnlyList<string> Volumes { get; init; } = [];

    public string? NetworkMode { get; init; }

    public Words? Networks { get; init; }

    public IReadOnlyList<string>? Ports { get; init; }

    public HealthCheck? Healthcheck { get; init; }

    public string Restart { get; } = "unless-stopped";

    public string? StopSignal { get; init; }

    public string? StopGracePeriod { get; init; }

    public Words? CapDrop { get; init; }

    public Words SecurityOpt { get; } = ["no-new-privileges:true"];

    public LogSettings Logging { get; } = new("json-file", new Pairs { ["max-size"] = "10m", ["max-file"] = "3" });

    public ProcessLimits? Ulimits { get; init; }

    public Pairs? Sysctls { get; init; }

    public string? Cpuset { get; init; }

    public long? ShmSize { get; init; }

    public long? MemswapLimit { get; init; }

    public DeploySettings? Deploy { get; init; }

    /// <summary>Adds limits of CPU and memory.</summary>
    public ServiceDefinition Limited(double cores, ByteCount memory) =>
        this with { Deploy = new DeploySettings(new Resources(new Pairs { ["cpus"] = $"{cores}", ["memory"] = $"{memory.Bytes}b" })) };

    /// <summary>Adds limits, and forbids swap: a container that exceeds its memory is killed, as in the scenario.</summary>
    public ServiceDefinition LimitedWithoutSwap(double cores, ByteCount memory) =>
        Limited(cores, memory) with { MemswapLimit = memory.Bytes };

    /// <summary>Joins the network of the host, so that no port is published or translated.</summary>
    public ServiceDefinition OnHostNetwork() => this with { NetworkMode = "host" };

    /// <summary>Joins the network of the rollout, and publishes ports under their own numbers.</summary>
    public ServiceDefinition OnBridge(params IEnumerable<int> ports) => OnBridge(ports.Select(port => (port, port)));

    /// <summary>Joins the network of the rollout, and publishes ports. Only loopback gets them.</summary>
    public ServiceDefinition OnBridge(IEnumerable<(int Published, int Inside)> ports) =>
        this with { Networks = [ComposeFile.Bridge], Ports = [.. ports.Select(port => $"127.0.0.1:{port.Published}:{port.Inside}")] };

    internal sealed record HealthCheck(Words Test, string Interval, string Timeout, int Retries, string StartPeriod);

    internal sealed record LogSettings(string Driver, Pairs Options) : IOneLine;

    internal sealed record ProcessLimits(ProcessLimit Nofile) : IOneLine;

    internal sealed record ProcessLimit(int Soft, int Hard);

    internal sealed record DeploySettings(Resources Resources);

    internal sealed record Resources(Pairs Limits);
}
