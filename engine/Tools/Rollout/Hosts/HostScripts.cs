using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Monitoring;
using Aurigraph.Rollout.Services;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>The Bash scripts of a host. Names and addresses have only letters, digits, dots and hyphens, so nothing needs quotes.</summary>
internal static class HostScripts
{
    /// <summary>Path of the script that starts nodes on the address behind a DNS name, within the folder of the host.</summary>
    public const string ListenPath = "listen.sh";

    /// <summary>Seconds that the start script waits for the nodes unless it is told otherwise.</summary>
    public const int WaitSeconds = 120;

    private const string SystemdPath = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin";

    private static readonly string Usage =
        Invariant($"usage: bash start.sh compose|systemd [SECONDS to wait, {WaitSeconds} by default] ")
        + $"[{DiskSteps.Override}] [{EarlierDataSteps.Override}] [{KernelSettings.Override}]";

    /// <summary>The scripts, with their paths within the folder of the host.</summary>
    public static IEnumerable<RolloutFile> Of(HostPlan host)
    {
        string units = string.Join(' ', SystemdUnits.Of(host).Select(u => u.Name));
        List<RolloutFile> scripts = [new("start.sh", Start(host, units)), new("stop.sh", Stop(host, units))];
        scripts.Add(new RolloutFile(HealthProbe.Path, HealthProbe.Script(host.Address)));
        if (host.IsNamed)
            scripts.Add(new RolloutFile(ListenPath, Listen(host)));
        return scripts.Select(s => s with { Content = s.Content.ReplaceLineEndings("\n") });
    }

    private static string Start(HostPlan host, string units)
    {
        List<string> programs = host.Containers.Count > 0 ? [ProgramName.Text] : [];
        List<string> files = ["scenario.yaml"];
        if (host.IsNamed)
            files.Add(ListenPath);
        if (host.HasMonitoring)
        {
            programs.Add("prometheus");
            files.AddRange(PrometheusConfiguration.Path, AlertRules.Path);
        }
        if (host.Gateway is not null)
        {
            programs.Add("haproxy");
            files.Add(GatewayConfiguration.Path);
        }
        programs.AddRange(host.Started.Where(s => !s.IsPostgres).Select(s => s.IsJaeger ? JaegerSettings.Program : "redis-server"));
        files.AddRange(host.Started.Select(s => s.FilePath));
        string ports = string.Join(' ', host.Containers.SelectMany(c => c.Nodes).Select(n => n.HttpPort));
        return Invariant($$"""
            #!/usr/bin/env bash
            # Starts what {{host.Id}} runs, and waits until its nodes are live. A new network is ready when all its validators run.
            set -euo pipefail
            cd "$(dirname "${BASH_SOURCE[0]}")"
            units=({{units}})
            ports=({{ports}})
            {{Arguments}}{{Checks(host)}}

            if [[ $1 == compose ]]; then{{DiskSteps.FoldersForCompose(host)}}
              docker compose up -d
              logs="docker compose logs"
            else
              for program in {{string.Join(' ', programs)}}; do
                found=$({{SystemdPath}} command -v "$program") \
                  || refuse "systemd would not find $program. Install it in /usr/local/bin, for all users."
                # Units run as users of their own, who must get through every folder above the program, also behind a link.
                [[ $found != /* ]] || for place in "$(realpath "$found")" "$found"; do
                  while [[ $place == /?* ]]; do
                    [[ $(stat -L -c %A "$place") == *[xt] ]] || refuse "Units could not run $program: $place is closed to other users.
            Run chmod o+rx $place, or install $program in a folder for all users."
                    place=${place%/*}
                  done
                done
              done{{(host.Started.Any(s => s.IsPostgres) ? FindPostgres : "")}}{{DiskSteps.FoldersForSystemd(host)}}
              install -d -m 755 {{host.InstalledFolder}}
              install -m 644 {{string.Join(' ', files)}} {{host.InstalledFolder}}
              install -m 600 {{string.Join(' ', host.Credentials.Select(p => p.Path).Prepend(SecretFiles.Path))}} {{host.InstalledFolder}}
              install -m 644 "${units[@]/#/{{SystemdUnits.Folder}}/}" /etc/systemd/system
              systemctl daemon-reload
              systemctl enable --now "${units[@]}"
              logs="journalctl -u 'aurigraph-{{host.Experiment.Name}}-*'"
            fi{{EarlierDataSteps.Record}}

            deadline=$((SECONDS + seconds))
            until said=$(timeout 10 bash {{HealthProbe.Path}} live "${ports[@]}" 2> /dev/null); do
              if (( SECONDS >= deadline )); then
                echo "{{host.Id}}: not all nodes are live after $seconds s: ${said:-no answer}. Nothing was stopped. See: $logs" >&2
                exit 1
              fi
              sleep 0.5
            done
            echo "{{host.Id}}: ${#ports[@]} of ${#ports[@]} nodes are live."

            """) + string.Concat(Listeners(host).Select(l => WaitFor(host, l.Title, l.Address, l.Port)));
    }

    private static string Arguments => Invariant($$"""
        seconds={{WaitSeconds}} any_disk='' without_data='' any_buffers=''
        for word in "${@:2}"; do
          case $word in
            {{DiskSteps.Override}}) any_disk=yes ;;
            {{EarlierDataSteps.Override}}) without_data=yes ;;
            {{KernelSettings.Override}}) any_buffers=yes ;;
            *) seconds=$word ;;
          esac
        done
        refuse() { echo "$1" >&2; exit 2; }
        warn() { echo "warning: $1" >&2; }
        [[ ${1:-} =~ ^(compose|systemd)$ && $seconds =~ ^[1-9][0-9]{0,5}$ ]] \
          || refuse "{{Usage}}"
        [[ $1 == compose || $(id -u) == 0 ]] || refuse "Only root can install units. Run: sudo bash start.sh systemd"
        # If Docker does not answer, its volumes would seem to be gone.
        [[ $1 == systemd ]] || docker info > /dev/null
        """);

    private static string Checks(HostPlan host)
    {
        // A name that is a loopback address on its own host would hide the servers and the gateway from the other hosts.
        string checkName = host.IsNamed && (host.Started.Count > 0 || host.Gateway is { UsesAddress: true })
            ? $"\nbash {ListenPath} true" : "";
        return checkName + DiskSteps.Checks(host) + EarlierDataSteps.Checks(host) + KernelSettings.Check(host);
    }

    private static string Stop(HostPlan host, string units) => $$"""
        #!/usr/bin/env bash
        # Stops what {{host.Id}} runs, also beyond a reboot. The data stays.
        set -euo pipefail
        cd "$(dirname "${BASH_SOURCE[0]}")"
        case ${1:-} in
          compose) docker compose down ;;
          systemd) systemctl disable --now {{units}} ;;
          *) echo "usage: bash stop.sh compose|systemd" >&2; exit 2 ;;
        esac

        """;

    /// <summary>Debian keeps the programs of PostgreSQL off the path.</summary>
    private static string FindPostgres => $"""

          {SystemdPath} command -v initdb > /dev/null \
            || compgen -G '{ServiceScripts.DebianFolder}/*/bin/initdb' > /dev/null \
            || refuse "systemd would not find initdb. Install the server of PostgreSQL."
        """;

    /// <summary>A host without nodes has nothing else that shows whether its gateway has started.</summary>
    private static IEnumerable<(string Title, string Address, int Port)> Listeners(HostPlan host)
    {
        foreach (StartedService service in host.Started)
            yield return (service.Title, host.Address, service.Port);
        if (host is { Gateway: { } gateway, Containers.Count: 0 })
            yield return ("HAProxy", gateway.ForClients.Last(), GatewayPorts.Http);
    }

    /// <summary>The nodes already run, so they are not held up by this.</summary>
    private static string WaitFor(HostPlan host, string title, string address, int port) => Invariant($$"""
        until timeout 5 bash -c ': <> /dev/tcp/{{address}}/{{port}}' 2> /dev/null; do
          if (( SECONDS >= deadline )); then
            echo "{{host.Id}}: {{title}} does not answer on {{address}}:{{port}}. Nothing was stopped. See: $logs" >&2
            exit 1
          fi
          sleep 0.5
        done
        echo "{{host.Id}}: {{title}} answers."

        """);

    private static string Listen(HostPlan host) => $$"""
        #!/usr/bin/env bash
        # Runs the given `node` command on the address behind the name of this host. A node cannot listen on a name, and on all
        # interfaces its HTTP port would be open to every network.
        name={{host.Address}}
        if ! read -r address _ < <(getent ahosts "$name" | grep -E '^[0-9.]+ '); then
          echo "$name has no IPv4 address here. Correct the name, or write the address in deployment.hosts[].address." >&2
          exit 2
        fi
        if [[ $address == 127.* && ${name,,} != localhost ]]; then
          echo "$name is $address here, which other hosts cannot reach. Correct /etc/hosts, or write the address in the scenario." >&2
          exit 2
        fi
        exec "$@" --set "live.listen=$address"

        """;
}
