using Aurigraph.Experiment;
using Aurigraph.Rollout.Text;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>The settings of the kernel in a rollout. Everything here is empty if Linux's default TCP buffers are enough. The start script
/// refuses smaller buffers, but does not change them, because they apply to every program on the host.</summary>
internal static class KernelSettings
{
    /// <summary>Path within the rollout, and within the folder of a host.</summary>
    public const string Path = "sysctl.conf";

    /// <summary>The option of the start script that turns its refusal into a warning.</summary>
    public const string Override = "--any-buffers";

    /// <summary>The file for /etc/sysctl.d.</summary>
    public static IEnumerable<RolloutFile> Files(TcpBuffers? buffers) => buffers is null ? []
        : [new RolloutFile(Path, $"# {buffers.Cause}\n{string.Concat(buffers.Settings.Select(s => $"{s.Key} = {s.Value}\n"))}")];

    /// <summary>The settings of a container that has a network of its own. Docker refuses them on the network of the host.</summary>
    public static Pairs OfContainer(TcpBuffers? buffers)
    {
        Pairs settings = [];
        foreach ((string key, string value) in buffers?.Settings ?? [])
            settings.Add(key, value);
        return settings;
    }

    /// <summary>The step of the start script, which begins with a line break. It reads the variable <c>any_buffers</c>.</summary>
    public static string Check(HostPlan host) => host.Buffers is not { } buffers ? "" : Invariant($$"""


        small=
        for key in {{string.Join(' ', buffers.Settings.Select(s => s.Key))}}; do
          limit=$(cut -f 3 "/proc/sys/${key//.//}") || limit=0
          (( limit >= {{buffers.LeastBytes}} )) || small+="${small:+ and }$key allows only $limit"
        done
        answer=refuse
        [[ -z $any_buffers ]] || answer=warn
        [[ -z $small ]] || $answer "{{host.Id}}: the load needs TCP buffers of {{buffers.LeastBytes}} bytes, but $small.
        {{buffers.Cause}}
        Run this as root in $PWD, and then start the nodes anew:
        {{Command(host.Experiment)}}
        To start with the small buffers, for example for a trial, add {{Override}}."
        """);

    /// <summary>The section of a README.md.</summary>
    public static string Guide(ExperimentDefinition experiment, TcpBuffers? buffers) => buffers is null ? "" : $"""
        ## TCP buffers

        {buffers.Cause}
        Linux's default buffers are too small for that, so {Path} raises `net.ipv4.tcp_wmem` and `net.ipv4.tcp_rmem`.
        Before the first start, run this as root on each host that has nodes or a load driver:

        ```
        {Command(experiment)}
        ```

        `start.sh` refuses to start with smaller buffers, unless you add `{Override}`.


        """.ReplaceLineEndings("\n");

    private static string Command(ExperimentDefinition experiment) =>
        $"install -m 644 {Path} /etc/sysctl.d/90-aurigraph-{experiment.Name}.conf && sysctl -p ./{Path}";
}
