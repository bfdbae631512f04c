using System.Diagnostics;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.CommandLine.Tests.Running;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>The folder of a host in a rollout, started by its own script in a network namespace. This class stands in for systemd: it runs
/// the commands of the installed units with their credentials, but as this user and without limits. Prometheus does not start.</summary>
internal sealed class RolledOutHost : IDisposable
{
    /// <summary>Functions take the place of the programs that would change this machine, and of those that need not be installed.</summary>
    private const string StandIns = """
        for name in useradd chown aurigraph-sim prometheus haproxy; do eval "$name() { :; }"; done
        systemctl() { [[ $1 != enable ]] || touch enabled; }
        . "$0" "$@"
        """;

    private readonly string _folder;
    private readonly string[] _launcher;
    private readonly List<CommandProcess> _nodes = [];
    private Process? _gateway;

    /// <summary>Makes the files of the host install themselves below their own folder instead of /etc and /var.</summary>
    public RolledOutHost(string folder, string[] launcher)
    {
        (_folder, _launcher) = (folder, launcher);
        Directory.CreateDirectory(Units);
        Relocate();
    }

    /// <summary>Where units without a data path keep their data.</summary>
    public string State => $"{_folder}/var/lib/private";

    /// <summary>Whether the script has enabled the units.</summary>
    public bool IsEnabled => File.Exists($"{_folder}/enabled");

    /// <summary>The last lines that its nodes have logged.</summary>
    public string LastSaid => string.Join('\n', _nodes.Select(node => node.LastSaid));

    private string Units => $"{_folder}/etc/systemd/system";

    /// <summary>The words that make a command run another build, or this one for null.</summary>
    public static string[] Through(string? program) =>
        program is null ? [] : ["sh", "-c", "dotnet=$1; shift 3; exec \"$dotnet\" exec \"$0\" \"$@\"", program];

    /// <summary>Copies the folder that a newer rollout has for this host over its own.</summary>
    public void Receive(string folder)
    {
        TwoHosts.Run("cp", "-a", $"{folder}/.", _folder);
        Relocate();
    }

    /// <summary>Runs start.sh, and the units that it enables.</summary>
    /// <exception cref="IOException">The script has failed; the message has its words.</exception>
    public Task<string> StartAsync() => StartAsync(program: null);

    /// <summary>The same with the aurigraph-sim.dll of another build, or with options of the script.</summary>
    public async Task<string> StartAsync(string? program, params string[] options)
    {
        Task<string> script =
            Task.Run(() => TwoHosts.Run([.. _launcher, "bash", "-c", StandIns, $"{_folder}/start.sh", "systemd", .. options]));
        await Eventually.HoldsAsync(() => script.IsCompleted || IsEnabled, () => "start.sh enables its units");
        if (IsEnabled)
        {
            _nodes.AddRange(Directory.GetFiles(Units, "*-container-*")
                .Select(unit => CommandProcess.StartThrough([.. _launcher, .. Through(program)], _folder, ArgumentsOf(unit))));
            StartGateway();
        }
        return await script;
    }

    /// <summary>Stops all units as stop.sh does. The nodes must not have failed.</summary>
    public async Task StopAsync()
    {
        KillGateway();
        await Task.WhenAll(_nodes.Select(node => node.SignalAsync("TERM")));
        foreach (CommandProcess node in _nodes)
            (await node.EndAsync()).Exits(0);
        _nodes.ForEach(node => node.Dispose());
        _nodes.Clear();
        File.Delete($"{_folder}/enabled");
    }

    /// <summary>Starts the gateway, if the host has one.</summary>
    public void StartGateway()
    {
        if (Directory.GetFiles(Units, "*-haproxy.service") is not [string unit])
            return;
        _gateway = Process.Start(new ProcessStartInfo(_launcher[0], [.. _launcher[1..], "haproxy", .. ArgumentsOf(unit)])
        {
            UseShellExecute = false, Environment = { ["CREDENTIALS_DIRECTORY"] = CredentialsOf(unit) },
        });
    }

    /// <summary>Kills the gateway, and waits for its end.</summary>
    public void KillGateway()
    {
        _gateway?.Kill();
        _gateway?.WaitForExit();
        _gateway?.Dispose();
        _gateway = null;
    }

    public void Dispose()
    {
        KillGateway();
        _nodes.ForEach(node => node.Dispose());
    }

    private static string CredentialsOf(string unit) => $"{Path.GetDirectoryName(unit)}/../{Path.GetFileNameWithoutExtension(unit)}";

    /// <summary>Copies the credentials of a unit, and returns the arguments of its program.</summary>
    private string[] ArgumentsOf(string unit)
    {
        string credentials = Directory.CreateDirectory(CredentialsOf(unit)).FullName;
        ILookup<string, string> settings =
            File.ReadLines(unit).Select(line => line.Split('=', 2)).ToLookup(line => line[0], line => line[^1], StringComparer.Ordinal);
        foreach (string[] credential in settings["LoadCredential"].Select(c => c.Split(':')))
            File.Copy(credential[1], $"{credentials}/{credential[0]}", overwrite: true);
        return settings["ExecStart"].Single().Replace("${CREDENTIALS_DIRECTORY}", credentials, StringComparison.Ordinal)
            .Replace("${STATE_DIRECTORY}", $"{State}/{Path.GetFileNameWithoutExtension(unit)}", StringComparison.Ordinal).Split(' ')[2..];
    }

    private void Relocate()
    {
        foreach (string file in Directory.GetFiles($"{_folder}/systemd").Append($"{_folder}/start.sh"))
        {
            File.WriteAllText(file, File.ReadAllText(file).Replace("/etc/", $"{_folder}/etc/", StringComparison.Ordinal)
                .Replace("/var/lib/private", State, StringComparison.Ordinal));
        }
    }
}
