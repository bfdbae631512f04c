using static System.FormattableString;

namespace Aurigraph.Rollout.Services;

/// <summary>The scripts that run PostgreSQL and Redis. Containers and systemd units run the same script. It hands the password to the
/// server through standard input, so no command line, variable or configuration file holds it.</summary>
internal static class ServiceScripts
{
    /// <summary>The superuser of PostgreSQL. It has no password, so nobody can log in as it.</summary>
    public const string Superuser = "rollout_admin";

    /// <summary>Where Debian and its relatives keep the programs of PostgreSQL, one folder for each major version.</summary>
    public const string DebianFolder = "/usr/lib/postgresql";

    private const string ReadPassword = """
        password=$(< "$2")
        [[ $password =~ ^[0-9a-fA-F]{64}$ ]] || { echo "$2 does not hold a password: expected 64 hexadecimal digits." >&2; exit 2; }
        """;

    /// <summary>The scripts of some services, and the settings of Jaeger.</summary>
    /// <param name="plan">All servers.</param>
    /// <param name="services">Those to write the files of.</param>
    /// <param name="spans">The address on which Jaeger receives spans.</param>
    /// <param name="pages">The address on which it shows them.</param>
    public static IEnumerable<RolloutFile> Of(ServicePlan plan, IEnumerable<StartedService> services, string spans, string pages) =>
        services.Select(s => new RolloutFile(s.FilePath,
            (s.IsJaeger ? JaegerSettings.Text(s, spans, pages) : s.IsPostgres ? Postgres(plan, s) : Redis(plan, s))
                .ReplaceLineEndings("\n")));

    /// <summary>A quarter of the memory for shared buffers is what PostgreSQL's manual suggests to start with.</summary>
    private static string Postgres(ServicePlan plan, StartedService service) => Invariant($$"""
        #!/usr/bin/env bash
        # usage: bash postgres.sh ADDRESS PASSWORD_FILE DATA_FOLDER
        # Runs PostgreSQL. Before that, it creates what is missing of cluster, user and database, and sets the user's password.
        set -euo pipefail
        {{ReadPassword}}
        data=$3/cluster user={{plan.User}} database={{plan.Database}}

        # Only the major version that created a cluster can run it.
        if [[ -f $data/PG_VERSION ]]; then
          PATH={{DebianFolder}}/$(< "$data/PG_VERSION")/bin:$PATH
        else
          PATH=$PATH:$(printf '%s\n' {{DebianFolder}}/*/bin | sort -V | tail -n 1)
          # A start that is interrupted must not leave half a cluster.
          rm -rf "$data.new"
          initdb -D "$data.new" --username={{Superuser}} --auth=reject --no-locale --encoding=UTF8 > /dev/null
          echo 'host all all all scram-sha-256' > "$data.new/pg_hba.conf"
          sync "$data.new/pg_hba.conf"
          mv -T "$data.new" "$data"
          sync "$3"
        fi

        # In a container this script has the process ID of the server that was killed, whose lock would otherwise count as held.
        export PG_GRANDPARENT_PID=$$
        # A statement that fails is not logged, because it may hold the password.
        sql() {
          printf '%s\n' "$@" | postgres --single -D "$data" -c exit_on_error=on -c log_min_error_statement=panic \
            -c password_encryption=scram-sha-256 template1
        }
        found=$(sql "SELECT 'has user' FROM pg_roles WHERE rolname = '$user'" \
          "SELECT 'has database' FROM pg_database WHERE datname = '$database'")
        statements=()
        [[ $found == *'has user'* ]] || statements+=("CREATE ROLE \"$user\"")
        [[ $found == *'has database'* ]] || statements+=("CREATE DATABASE \"$database\"")
        sql "${statements[@]}" "ALTER ROLE \"$user\" LOGIN PASSWORD '$password'" \
          "ALTER DATABASE \"$database\" OWNER TO \"$user\"" > /dev/null

        tls=(){{TlsOfPostgres(plan, service)}}
        exec postgres -D "$data" -h "$1" -p {{service.Port}} -c unix_socket_directories= -c max_connections=20 \
          -c shared_buffers={{Math.Max(service.Memory.Bytes / 4 / 1_024, 1_024)}}kB "${tls[@]}"

        """);

    private static string Redis(ServicePlan plan, StartedService service) => Invariant($$"""
        #!/usr/bin/env bash
        # usage: bash redis.sh ADDRESS PASSWORD_FILE
        # Runs Redis as a cache: it writes nothing to disk, and drops the keys that were used least recently when it is full. Keys get
        # half of the memory limit; the rest is for the program, its connections and fragmentation.
        set -euo pipefail
        {{ReadPassword}}
        exec redis-server - <<END
        bind $1
        {{PortOfRedis(plan, service)}}
        requirepass $password
        maxmemory {{Math.Max(service.Memory.Bytes / 2, 1)}}
        maxmemory-policy allkeys-lru
        save ""
        appendonly no
        END

        """);

    /// <summary>The certificate lies beside the password. PostgreSQL refuses a key that it does not own, so it gets a copy.</summary>
    private static string TlsOfPostgres(ServicePlan plan, StartedService service) =>
        plan.CertificateOf(service) is not [{ } certificate, { } key] ? "" : $"""

            install -m 600 "$(dirname "$2")/{certificate.Path}" "$data/server.crt"
            install -m 600 "$(dirname "$2")/{key.Path}" "$data/server.key"
            tls=(-c ssl=on)
            """;

    private static string PortOfRedis(ServicePlan plan, StartedService service) =>
        plan.CertificateOf(service) is not [{ } certificate, { } key] ? Invariant($"port {service.Port}") : Invariant($"""
            port 0
            tls-port {service.Port}
            tls-cert-file "$(dirname "$2")/{certificate.Path}"
            tls-key-file "$(dirname "$2")/{key.Path}"
            tls-auth-clients no
            """);
}
