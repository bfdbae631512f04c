using Aurigraph.Experiment;

namespace Aurigraph.Rollout.Hosts;

/// <summary>The steps of a host's start script that keep nodes with their data. A validator that starts on an empty folder has forgotten
/// its votes and its log, and an archive that is left behind may be the only one.
/// <para>Each start records where the data of each container is, and the next start compares that record with its own plan. The record is
/// neither on the data disk, which may be missing, nor in the rollout, which is replaced. Without a record, the script looks for units,
/// containers, volumes and folders of the network. Each text begins with a line break.</para></summary>
internal static class EarlierDataSteps
{
    /// <summary>The option of the start script that turns these refusals into warnings.</summary>
    public const string Override = "--without-data";

    /// <summary>Writes the record, once the folders and volumes exist.</summary>
    public const string Record = """

        draft=$(mktemp)
        echo "$planned" > "$draft"
        install -D -m 644 "$draft" "$record" > /dev/null || warn "Without $record, the next start may not notice that data is missing."
        rm "$draft"
        """;

    private const string RecordName = "data-places";
    private const string ContainerPattern = "[a-z]+-container-[0-9]+";

    private const string StateFunction = """


        # Prints missing, empty or data. What this user may not read counts as data. While a disk is not mounted, Docker makes empty
        # folders in its place, which have another mode than ours.
        state_of() {
          if [[ $1 != /* ]]; then
            if docker volume inspect "$1" &> /dev/null; then echo data; else echo missing; fi
          elif [[ -d ${1%/*} && ! -x ${1%/*} || -d $1 && ( ! -r $1 || -n $(ls -A "$1") ) ]]; then echo data
          elif [[ -d $1 && $(stat -L -c %a "$1") == *700 ]]; then echo empty
          else echo missing
          fi
        }
        title_of() { if [[ $1 == /* ]]; then echo "$1"; else echo "the Docker volume $1"; fi; }
        """;

    /// <summary>Refuses to leave data behind, before anything is installed or started. It reads the variable <c>without_data</c>.</summary>
    public static string Checks(HostPlan host) =>
        Plan(host) + StateFunction + SearchFunction(host) + CompareFunction(host) + Verdict(host);

    private static string Plan(HostPlan host)
    {
        string Lines(Func<string, string> usualPlace) => string.Join('\n', host.Containers.Select(placed =>
            $"{host.Id} {placed.Container.Id} {placed.DataFolder ?? usualPlace(placed.Container.Id)} "
            + string.Join(' ', placed.Nodes.Select(n => n.Node))));
        return $"""


            # A line for each container: HOST CONTAINER PLACE NODES. A place is a folder, or the name of a Docker volume.
            if [[ $1 == compose ]]; then
              planned='{Lines(id => $"{host.Project}_{id}-data")}'
            else
              planned='{Lines(id => $"{SystemdUnits.StateFolder}/{host.NameOf(id)}")}'
            fi
            # Several hosts may be tried on one machine.
            of_other_hosts=' {string.Join(' ', OfOtherHosts(host))} '
            """;
    }

    /// <summary>A folder does not tell whose it is, so it counts as another host's only if all hosts are surely on one machine.</summary>
    private static IEnumerable<string> OfOtherHosts(HostPlan host)
    {
        IEnumerable<string> containers = host.Experiment.Deployment.Containers
            .Where(c => c.Host != host.Id).Select(c => $"{c.Host}/{c.Id}");
        IEnumerable<string> folders = host.Experiment.Deployment.Hosts.Where(other => other.Id != host.Id)
            .SelectMany(other => DataDisk.Of(host.Experiment.Deployment, other))
            .SelectMany(disk => disk.Containers.Select(c => $"{disk.Path ?? SystemdUnits.StateFolder}/{host.NameOf(c.Id)}"));
        return NodeAddress.IsLoopback(host.Address) ? containers.Concat(folders) : containers;
    }

    private static string SearchFunction(HostPlan host)
    {
        (string prefix, string network) = (host.NameOf(""), host.Experiment.Name);
        IEnumerable<string> paths = host.Disks.Select(d => d.Path)
            .Concat([host.Experiment.Deployment.Hosts.First(h => h.Id == host.Id).DataPath, SystemdUnits.StateFolder, "/mnt/*"])
            .OfType<string>().Distinct(StringComparer.Ordinal);
        return $$$"""


            # Prints such lines for the traces of this network on the machine, the most detailed first. An unknown host is a hyphen.
            user_state=${XDG_STATE_HOME:-${HOME:-}/.local/state}
            search() {
              local path container place
              for path in {/etc/,"$user_state"/}aurigraph/{{{network}}}/*/{{{RecordName}}}; do
                [[ ! -r $path ]] || cat "$path"
              done
              for path in /etc/systemd/system/{{{prefix}}}*-container-*.service; do
                [[ -r $path && $(< "$path") =~ /aurigraph/"{{{network}}}"/([^/]+)/scenario.yaml\ --data\ ([^ ]+) ]] || continue
                container=$(basename "${path##*/{{{prefix}}}}" .service) place=${BASH_REMATCH[2]}
                [[ $place == /* ]] || place={{{SystemdUnits.StateFolder}}}/{{{prefix}}}$container
                echo "${BASH_REMATCH[1]} $container $place $(grep -oE -e '--id [^ ]+' "$path" | cut -c 6- | paste -sd ' ')"
              done
              # A host that uses systemd may have no Docker.
              {
                docker ps --all --no-trunc --filter label=com.docker.compose.project={{{host.Project}}} --format '{{.Mounts}}' || true
                docker volume ls --quiet || true
              } 2> /dev/null | tr , '\n' | sed -nE -e 's|^/.*/{{{prefix}}}({{{ContainerPattern}}})$|{{{host.Id}}} \1 &|p' \
                -e 's|^{{{host.Project}}}_({{{ContainerPattern}}})-data$|{{{host.Id}}} \1 &|p'
              for path in {{{string.Join(' ', paths.Select(path => $"{path}/{prefix}*"))}}}; do
                [[ ! $path =~ /"{{{prefix}}}"({{{ContainerPattern}}})$ ]] || echo "- ${BASH_REMATCH[1]} $path"
              done
            }
            """;
    }

    private static string CompareFunction(HostPlan host) => $$$"""


        # usage: compare CONTAINER PLACE NODES, as they were. Prints what this start would lose.
        compare() {
          local container=$1 old=$2 new nodes node had has
          read -r _ _ new nodes <<< "$(grep -F " $container " <<< "$planned")"
          had=$(state_of "$old")
          if [[ -z $new ]]; then
            [[ $had == data ]] || return 0
            echo "{{{host.Id}}}: this rollout does not run $container here, but its data is in $(title_of "$old")."
            echo "  If you meant that, stop the container, and move the data to its new host or aside. One of these commands stops it:"
            echo "  systemctl disable --now {{{host.NameOf("")}}}$container; docker stop {{{host.Project}}}-$container-1"
            return
          fi
          has=$(state_of "$new")
          if [[ $had == data && $has != data ]]; then
            echo "{{{host.Id}}}: the data of $container is still in $(title_of "$old")."
            [[ $old == /* ]] || old=$(docker volume inspect --format '{{.Mountpoint}}' "$old")
            if [[ $new == /* ]]; then
              echo "  Run stop.sh, and then as root: mv -T $old $new"
            else
              echo "  Start it as before, or give the host a dataPath, to which you can then move the data."
            fi
          elif [[ $had == missing && $has == missing ]]; then
            echo "{{{host.Id}}}: $container has run here before, but its data is no longer in $(title_of "$old")."
            echo "  Mount the disk that has it. If you mounted a disk after the last start, the data is hidden beneath that disk."
          elif [[ $has != data ]]; then
            warn "$container was started here before, and now starts on an empty folder."
          elif [[ $had == data && $old != "$new" ]]; then
            warn "$container uses the data in $(title_of "$new"), not that in $(title_of "$old")."
          fi
          for node in $3; do
            [[ $has != data || " $nodes " == *" $node "* ]] \
              || echo "{{{host.Id}}}: $container no longer runs $node, whose data is in $(title_of "$new"). Put the node back."
          done
        }
        """;

    private static string Verdict(HostPlan host) => $$"""


        of_root={{host.InstalledFolder}}/{{RecordName}}
        of_user=$user_state/aurigraph/{{host.Experiment.Name}}/{{host.Id}}/{{RecordName}}
        if [[ $(id -u) == 0 ]]; then record=$of_root; else record=$of_user; fi
        if [[ $of_user -nt $of_root ]]; then earlier=$(< "$of_user")
        elif [[ -s $of_root ]]; then earlier=$(< "$of_root")
        else earlier=$(search | sort --stable --unique --key 3,3)
        fi
        losses=$(while read -r host container place nodes; do
          [[ -z $place || $of_other_hosts == *" $host/$container "* || $host == - && $of_other_hosts == *" $place "* ]] \
            || compare "$container" "$place" "$nodes"
        done <<< "$earlier")
        [[ -z $losses || -n $without_data ]] || refuse "$losses"$'\n''Nothing was started. To go on without that data, add {{Override}}.'
        [[ -z $losses ]] || warn "$losses"
        """;
}
