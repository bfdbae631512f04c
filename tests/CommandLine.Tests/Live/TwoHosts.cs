using System.ComponentModel;
using System.Diagnostics;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Two network namespaces, 1 and 2, with a wire between them and no other way out.</summary>
internal sealed class TwoHosts : IDisposable
{
    private readonly string _name = $"aurigraph-test-{Guid.NewGuid():N}";
    private readonly List<int> _made = [];

    private TwoHosts()
    {
    }

    /// <summary>Why packets cannot be dropped here; null if they can.</summary>
    public static string? Obstacle
    {
        get
        {
            try
            {
                using TwoHosts hosts = Create();
                hosts.Cut();
                return null;
            }
            catch (IOException problem)
            {
                return $"Dropping packets needs Linux, root, iproute2 and nftables: {problem.Message}";
            }
        }
    }

    /// <summary>The address of a host.</summary>
    public static string AddressOf(int host) => $"10.222.0.{host}";

    /// <summary>Creates the hosts.</summary>
    /// <exception cref="IOException">A program is missing, or this user or kernel cannot do it.</exception>
    public static TwoHosts Create()
    {
        var hosts = new TwoHosts();
        try
        {
            hosts.Connect();
            return hosts;
        }
        catch (IOException)
        {
            hosts.Dispose();
            throw;
        }
    }

    /// <summary>The words before a command that run it on a host.</summary>
    public string[] Launcher(int host) => ["ip", "netns", "exec", NameOf(host)];

    /// <summary>Makes the kernel drop every packet on the wire.</summary>
    public void Cut() => _made.ForEach(host => Run(
        [.. Launcher(host), "nft", "table inet cut { chain in { type filter hook input priority 0; iifname \"wire\" drop; }; }"]));

    /// <summary>Ends the cut.</summary>
    public void Heal() => _made.ForEach(host => Run([.. Launcher(host), "nft", "flush ruleset"]));

    /// <summary>Returns the reply of an HTTP server on a host; empty if nothing listens.</summary>
    public string Get(int host, int port, string path) => Run(
    [
        .. Launcher(host), "bash", "-c",
        $"exec 3<>/dev/tcp/127.0.0.1/{port} && printf 'GET {path} HTTP/1.0\\r\\n\\r\\n' >&3 && cat <&3 || true",
    ]);

    public void Dispose() => _made.ForEach(host => Run("ip", "netns", "delete", NameOf(host)));

    /// <summary>Runs a program and returns its output.</summary>
    /// <exception cref="IOException">It is missing, or it failed.</exception>
    public static string Run(params string[] command)
    {
        try
        {
            using Process process = Process.Start(new ProcessStartInfo(command[0], command[1..])
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
            string output = process.StandardOutput.ReadToEnd();
            string errors = process.StandardError.ReadToEnd();
            process.WaitForExit();
            return process.ExitCode == 0 ? output : throw new IOException($"`{string.Join(' ', command)}` failed: {errors.Trim()}");
        }
        catch (Win32Exception missing)
        {
            throw new IOException($"`{command[0]}` is not installed.", missing);
        }
    }

    private string NameOf(int host) => $"{_name}-{host}";

    private void Connect()
    {
        foreach (int host in (int[])[1, 2])
        {
            Run("ip", "netns", "add", NameOf(host));
            _made.Add(host);
        }
        Run("ip", "-n", NameOf(1), "link", "add", "wire", "type", "veth", "peer", "name", "wire", "netns", NameOf(2));
        foreach (int host in _made)
        {
            Run("ip", "-n", NameOf(host), "address", "add", $"{AddressOf(host)}/24", "dev", "wire");
            Run("ip", "-n", NameOf(host), "link", "set", "lo", "up");
            Run("ip", "-n", NameOf(host), "link", "set", "wire", "up");
        }
    }
}
