using System.CommandLine;
using System.CommandLine.Parsing;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options of <c>run</c>, apart from those for events.</summary>
internal sealed class RunArguments
{
    private readonly Argument<string> _file = CommonArguments.File();
    private readonly Option<string> _output = CommonArguments.Output("Results are written to DIR/<name>/.");
    private readonly Option<ulong?> _seed = CommonArguments.Seed();
    private readonly Option<string[]> _set = CommonArguments.Set();
    private readonly RateOption _rate = new();
    private readonly Option<bool> _json = CommonArguments.Json("Prints only summary.json to standard output.");
    private readonly Option<string?> _junit = CommonArguments.JUnit();

    private readonly Option<bool> _details = new("--details")
    {
        Description = "Also prints all warnings, the ranges of the figures, the speed of the run and its trace (a hash that " +
            "identifies a simulation).",
    };

    private readonly Option<bool> _stream = new("--stream")
    {
        Description = "During the run, prints the figures of each second as a line of JSON. The summary goes to standard error.",
    };

    private readonly Option<bool> _force = new("--force")
    {
        Description = "Does not ask for confirmation, even if the run will take more than 10 minutes or need more memory than is " +
            "available. With --cluster, also accepts hosts that are smaller than their containers.",
    };

    private readonly Option<bool> _live = new("--live")
    {
        Description = "Runs on this machine with real sockets, disks and clocks, in the processes that the scenario deploys.",
    };

    private readonly Option<bool> _inProcess = new("--in-process") { Description = "With --live: runs all nodes in this process." };

    private readonly Option<string?> _keep = new("--keep")
    {
        Description = "With --live: keeps the data, journals and logs of the nodes in this folder.",
        HelpName = "DIR",
    };

    private readonly Option<bool> _compare = new("--compare")
    {
        Description = "With --live: first predicts the results by simulating this machine, then compares the prediction " +
            "with the measurement.",
    };

    private readonly Option<string?> _costs = new("--costs")
    {
        Description = "With --compare: cost table of this machine, as written by `calibrate`. Default: measured before the run.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _noPilot = new("--no-pilot")
    {
        Description = "With --compare: skips the pilot, a short live run to which the CPU costs are fitted. The prediction then uses " +
            "only the cost table, as `run` and `capacity` do.",
    };

    private readonly Option<bool> _emulateNetwork = new("--emulate-network")
    {
        Description = "With --live: gives the connections the latency, bandwidth and loss of the scenario's network.",
    };

    private readonly Option<bool> _emulateHardware = new("--emulate-hardware")
    {
        Description = "With --live: gives the nodes the cores, memory, disks and network of the scenario. With --slowdown, all of " +
            "them are slowed, so that a large design reaches its limit on a small machine.",
    };

    private readonly SlowdownOption _slowdown = new(takesAuto: true);
    private HostOptions? _hosts;
    private AgainstOptions? _against;

    /// <summary>Adds the options to the command.</summary>
    public void AddTo(Command command)
    {
        command.Add(_file);
        foreach (Option option in (Option[])[_output, _seed, _rate.Option, _set, _details, _json, _stream, _junit, _force, _live,
            _inProcess, _keep, _compare, _costs, _noPilot, _emulateNetwork, _emulateHardware])
            command.Add(option);
        _slowdown.AddTo(command);
        _against = new AgainstOptions(command);
        _hosts = new HostOptions(command, "With --live: runs the containers on the hosts that the scenario names", _live);
        command.Validators.Add(Validate);
    }

    /// <summary>Reads the options.</summary>
    public RunRequest Read(ParseResult parsed)
    {
        string? compared = parsed.GetValue(_compare) ? parsed.GetValue(_costs) ?? "" : null;
        string[] emulated = parsed.GetValue(_emulateHardware) ? ["live.emulateHardware=true"]
            : parsed.GetValue(_emulateNetwork) ? ["live.emulateNetwork=true"] : [];
        string[] set = [.. parsed.GetValue(_set) ?? [], .. _rate.Overrides(parsed), .. emulated, .. _slowdown.Overrides(parsed)];
        return new RunRequest(parsed.GetValue(_file)!, parsed.GetValue(_output)!, CommonArguments.Overrides(set, parsed.GetValue(_seed)))
        {
            ChoosesSlowdown = _slowdown.IsAuto(parsed.CommandResult),
            Against = _against!.Read(parsed),
            Details = parsed.GetValue(_details),
            Json = parsed.GetValue(_json),
            Stream = parsed.GetValue(_stream),
            JUnit = parsed.GetValue(_junit),
            Force = parsed.GetValue(_force),
            Listen = parsed.GetValue(_hosts!.Cluster) ? () => _hosts.Listen(parsed, takesSmallHosts: parsed.GetValue(_force)) : null,
            Live = parsed.GetValue(_live)
                ? new LiveArguments(parsed.GetValue(_inProcess), parsed.GetValue(_keep), compared) { Pilot = !parsed.GetValue(_noPilot) }
                : null,
        };
    }

    private void Validate(CommandResult parsed)
    {
        if (!parsed.GetValue(_live) && (parsed.GetValue(_inProcess) || parsed.GetValue(_compare) || parsed.GetValue(_keep) is not null))
            parsed.AddError("--in-process, --keep and --compare need --live; add it or remove them.");
        if (!parsed.GetValue(_live) && parsed.GetValue(_emulateNetwork))
            parsed.AddError("--emulate-network needs --live, because a simulation always applies the network; add --live or remove it.");
        if (!parsed.GetValue(_live) && parsed.GetValue(_emulateHardware))
            parsed.AddError("--emulate-hardware needs --live, because a simulation always applies the hardware; add --live or remove it.");
        if (!parsed.GetValue(_live) && _slowdown.IsAuto(parsed))
            parsed.AddError("--slowdown auto needs --live, because a simulation does not depend on this machine; " +
                "add --live, or name a factor such as --slowdown 10.");
        if (parsed.GetValue(_hosts!.Cluster) && _slowdown.IsAuto(parsed))
            parsed.AddError("--slowdown auto measures this machine, not a cluster; name a factor such as --slowdown 10.");
        if (!parsed.GetValue(_compare) && parsed.GetValue(_costs) is not null)
            parsed.AddError("--costs needs --compare; add it or remove --costs.");
        if (!parsed.GetValue(_compare) && parsed.GetValue(_noPilot))
            parsed.AddError("--no-pilot needs --compare; add it or remove --no-pilot.");
        if (parsed.GetValue(_json) && parsed.GetValue(_stream))
            parsed.AddError("--json and --stream both need standard output; remove one of them.");
    }
}

/// <summary>A request for a run.</summary>
/// <param name="File">The scenario as the user named it.</param>
/// <param name="Output">Folder for the results.</param>
/// <param name="Overrides">Overrides <c>path=value</c>.</param>
internal sealed record RunRequest(string File, string Output, IReadOnlyList<string> Overrides)
{
    /// <summary>Whether to print more than the first screen.</summary>
    public bool Details { get; init; }

    /// <summary>Whether to print only summary.json.</summary>
    public bool Json { get; init; }

    /// <summary>Whether to print the figures of each second as the run goes on.</summary>
    public bool Stream { get; init; }

    /// <summary>File for the thresholds as JUnit XML; null for none.</summary>
    public string? JUnit { get; init; }

    /// <summary>Whether to run however long it takes.</summary>
    public bool Force { get; init; }

    /// <summary>Whether to take the smallest slowdown at which this machine carries the run.</summary>
    public bool ChoosesSlowdown { get; init; }

    /// <summary>The other build to compare this one with; null for a single run.</summary>
    public AgainstRequest? Against { get; init; }

    /// <summary>Starts the coordinator of a live run on a cluster; null for other runs.</summary>
    public Func<HostCluster>? Listen { get; init; }

    /// <summary>Options of a live run; null for a simulation.</summary>
    public LiveArguments? Live { get; init; }
}
