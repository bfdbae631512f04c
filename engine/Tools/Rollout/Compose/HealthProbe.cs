using Aurigraph.Rollout.Addresses;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Compose;

/// <summary>The health check of a container, which asks all its nodes whether they are ready. The script needs only a shell, so the image
/// needs no HTTP client.</summary>
internal static class HealthProbe
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "probe.sh";

    /// <summary>Path in the container.</summary>
    public const string InContainer = "/etc/aurigraph/probe.sh";

    /// <summary>The check of a container with these nodes. The role decides how often it runs, and how long after the start its failures
    /// are ignored.</summary>
    public static ServiceDefinition.HealthCheck Check(NodeRole role, IEnumerable<PlannedAddress> nodes)
    {
        (string interval, string grace) = role switch
        {
            NodeRole.Validator => ("10s", "15s"),
            NodeRole.Business => ("15s", "20s"),
            _ => ("20s", "30s"),
        };
        return new(["CMD", "bash", InContainer, .. nodes.Select(n => $"{n.HttpPort}")], interval, Timeout: "5s", Retries: 3, grace);
    }

    /// <summary>The script.</summary>
    /// <param name="address">Where the nodes listen.</param>
    public static string Script(string address = "127.0.0.1") => $$"""
        #!/usr/bin/env bash
        # usage: bash probe.sh [live|ready] PORT...
        # Asks the nodes behind these HTTP ports whether they are ready, or live. Exits with 0 if all say yes.
        check=ready
        if [[ $1 == live || $1 == ready ]]; then check=$1; shift; fi
        for port in "$@"; do
          exec 3<>"/dev/tcp/{{address}}/$port" || { echo "{{address}}:$port does not answer"; exit 1; }
          printf 'GET /q/health/%s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "$check" >&3
          IFS=' ' read -r -t 4 _ status _ <&3 || status=nothing
          exec 3>&-
          [ "$status" = 200 ] || { echo "{{address}}:$port answers $status"; exit 1; }
        done

        """.ReplaceLineEndings("\n");
}
