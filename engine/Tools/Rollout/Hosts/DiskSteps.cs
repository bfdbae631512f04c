using Aurigraph.Rollout.Compose;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>The steps of a host's start script that check its disks and make its data folders. Each text is empty or begins with a line
/// break. Paths have only letters, digits, <c>_</c>, <c>-</c>, dots and slashes, so none needs quotes.</summary>
internal static class DiskSteps
{
    /// <summary>The option of the start script that turns a refusal of a disk into a warning.</summary>
    public const string Override = "--any-disk";

    /// <summary>The least size of a file system, in percent of its disk. Its own tables and other partitions take a part, and a GiB is 7 %
    /// more than a GB.</summary>
    public const int SizePercentMin = 80;

    /// <summary>What to do about a disk that was ordered in parts.</summary>
    public const string Striping = "If it was ordered as several disks, first stripe them into one (RAID 0 or LVM).";

    /// <summary>Where systemd keeps the state of units with dynamic users.</summary>
    private const string StateFolder = "/var/lib/private";

    /// <summary>Checks each disk before anything is installed or started. It reads the variable <c>any_disk</c>.</summary>
    public static string Checks(HostPlan host)
    {
        IReadOnlyList<DataDisk> disks = host.Disks;
        if (!disks.Any(d => d.IsVolume || d.Size is not null))
            return "";
        string usual = disks[0].Path is not null ? "" : $$$"""

            if [[ $1 == compose ]]; then usual=$(docker info --format '{{.DockerRootDir}}')/volumes; else usual={{{StateFolder}}}; fi
            """;
        return Invariant($$"""


            # usage: check_disk FOLDER BYTES own|any WHAT REMEDY. An own disk shares its file system with no other, nor with the system.
            mounts=$'\n/\n'
            check_disk() {
              local there=$1 size mount fault
              while [[ ! -e $there ]]; do there=$(dirname "$there"); done
              read -r size mount < <(df -B1 --output=size,target "$there" | tail -n 1) || refuse "df cannot measure $there."
              if (( size / {{SizePercentMin}} < $2 / 100 )); then
                fault="$1 is on a file system of only $(numfmt --to=si --suffix=B "$size"), mounted at $mount"
              elif [[ $3 == own && $mounts == *$'\n'"$mount"$'\n'* ]]; then
                fault="$1 has no file system of its own, but is on the one at $mount"
              fi
              mounts+=$mount$'\n'
              [[ -n ${fault:-} ]] || return 0
              [[ -n $any_disk ]] || refuse "{{host.Id}}: $fault. It should be on $4.
            $5
            {{Striping}}
            Nothing was started. To start anyway, add {{Override}}."
              echo "warning: $fault. It should be on $4." >&2
            }{{usual}}
            """) + string.Concat(disks.Select(Check));
    }

    /// <summary>Makes the data folders for Compose. Only the image knows its user, and the script may not run as root.</summary>
    public static string FoldersForCompose(HostPlan host) => string.Concat(WithFolders(host).Select(placed => $$$"""

          if [[ ! -e {{{placed.DataFolder}}} ]] \
            && old=$(docker volume inspect --format '{{.Mountpoint}}' {{{host.Project}}}_{{{placed.Container.Id}}}-data 2> /dev/null); then
            {{{Unmoved(host, placed, "$old", "compose")}}}
          fi
          docker run --rm --pull never --network none --user 0 --volume {{{placed.DataFolder}}}:/data \
            --entrypoint bash {{{ImageFile.Tag}}} -c 'chown -R "$APP_UID" /data && chmod 700 /data'
        """));

    /// <summary>Makes the data folders for systemd, each with the user of its unit.</summary>
    public static string FoldersForSystemd(HostPlan host) => string.Concat(WithFolders(host).Select(placed =>
    {
        string old = $"{StateFolder}/{host.NameOf(placed.Container.Id)}", user = SystemdUnits.UserOf(placed);
        return $"""

              [[ -e {placed.DataFolder} || ! -d {old} ]] \
                || {Unmoved(host, placed, old, "systemd")}
              getent passwd {user} > /dev/null || useradd --system --user-group --no-create-home --shell /usr/sbin/nologin {user}
              install -d -m 700 {placed.DataFolder}
              chown -R {user}: {placed.DataFolder}
            """;
    }));

    private static IEnumerable<PlacedContainer> WithFolders(HostPlan host) => host.Containers.Where(c => c.DataFolder is not null);

    /// <summary>A node that started on the new, empty folder would have forgotten its votes and its log.</summary>
    private static string Unmoved(HostPlan host, PlacedContainer placed, string old, string way) =>
        $"refuse \"{host.Id}: the data of {placed.Container.Id} is still in {old}. Run stop.sh {way}, and then as root: "
        + $"mv {old} {placed.DataFolder}\"";

    private static string Check(DataDisk disk)
    {
        string what = disk.Size is { } size ? $"{disk.Title}, which has {NumberFormat.DiskSize(size.Bytes)} in the scenario" : disk.Title;
        string remedy = disk.Path is not null ? $"Mount it at {disk.Path}, also in /etc/fstab."
            : $"Mount it, for example at /mnt/data. Write that folder as dataPath of the host {disk.Host}, and run rollout again.";
        return Invariant($"\ncheck_disk {disk.Path ?? "\"$usual\""} {disk.Size?.Bytes ?? 0} {(disk.IsVolume ? "own" : "any")} ")
            + $"'{what}' \\\n  '{remedy}'";
    }
}
