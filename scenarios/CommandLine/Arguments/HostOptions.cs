using System.CommandLine;
using Aurigraph.CommandLine.Output;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options with which a command uses the machines of workers.</summary>
internal sealed class HostOptions
{
    private readonly ClusterOptions _member = new("a worker for each host", Duration.FromSeconds(600));
    private readonly Option<bool> _cluster;

    private readonly Option<string> _listen = new("--listen")
    {
        Description = $"With --cluster: the address that workers join. Default: {ClusterAddress.Default}.",
        HelpName = "HOST:PORT",
    };

    /// <summary>Adds the options to a command.</summary>
    /// <param name="command">The command.</param>
    /// <param name="description">What <c>--cluster</c> does.</param>
    /// <param name="live">The option that <c>--cluster</c> needs; null for none.</param>
    public HostOptions(Command command, string description, Option<bool>? live)
    {
        _cluster = new Option<bool>("--cluster") { Description = $"{description}; see `{ProgramName.Text} worker --as-host`." };
        ArgumentReading.Declare(command, [_cluster, _listen, .. _member.All], reading =>
        {
            _member.Check(reading);
            if (reading.Flag(_cluster) && live is not null && !reading.Flag(live))
                reading.Add(_cluster, "a single simulation runs in this process; add --live, or remove it");
            foreach (Option option in _member.All.Prepend(_listen).Where(o => !reading.Flag(_cluster) && reading.Text(o) is not null))
                reading.Add(option, "it applies only to a cluster; add --cluster, or remove it");
        });
    }

    /// <summary>The option <c>--cluster</c>.</summary>
    public Option<bool> Cluster => _cluster;

    /// <summary>Starts to listen for workers.</summary>
    /// <param name="parsed">A valid command line with <c>--cluster</c>.</param>
    /// <param name="takesSmallHosts">Whether a host may be smaller than its containers.</param>
    /// <exception cref="ClusterException">The address or the credentials cannot be used.</exception>
    public HostCluster Listen(ParseResult parsed, bool takesSmallHosts = false)
    {
        var reading = new ArgumentReading(parsed.CommandResult);
        return new HostCluster(ClusterAddress.Read(_listen.Name, reading.Text(_listen) ?? ClusterAddress.Default),
            _member.Read(reading, new ProgressDisplay()))
        {
            TakesSmallHosts = takesSmallHosts,
        };
    }
}
