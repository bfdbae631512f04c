using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Monitoring;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>The steps of a host's start script that check its disks and make its data folders. Each text is empty or begins with a line
/// break. Paths have only letters, digits, <c>_</c>, <c>-</c>, dots and slashes, so none needs quotes.
/// <para>A folder that has the right owner is left alone: its node may be running, and <c>chown -R</c> fails if a file is deleted
/// meanwhile. That command changes the folder itself last, so the next start completes an interrupted one.</para></summary>
internal static class DiskSteps
{
    /// <summary>The option of the start script that turns a refusal of a disk into a warning.</summary>
    public const string Override = "--any-disk";

    /// <summary>The least size of a file system, in percent of its disk. Its own tables and other partitions take a part, and a GiB is 7 %
    /// more than a GB.</summary>
    public const int SizePercentMin = 80;

    /// <summary>What to do about a disk that was ordered in parts.</summary>
    public const string Striping = "If it was ordered as several disks, first stripe them into one (RAID 0 or LVM).";

    /// <summary>Checks each disk before anything is installed or started. It reads the variable <c>any_disk</c>.</summary>
    public static string Checks(HostPlan host)
    {
        List<DataDisk> disks = [.. host.Disks.Where(d => d.Path is not null || d.Size is not null)];
        if (disks.Count == 0)
            return "";
        string usual = disks[0].Path is not null ? "" : $$$"""

            usual={{{SystemdUnits.StateFolder}}}
            [[ $1 == systemd ]] || usual=$(docker info --format '{{.DockerRootDir}}')/volumes
            """;
        return HeldFunction(host) + CheckFunction(host) + usual + string.Concat(disks.Select(disk => Check(host, disk)));
    }

    /// <summary>Makes the data folders for Compose. Only the image knows its user, and the script may not run as root.</summary>
    public static string FoldersForCompose(HostPlan host) => string.Concat(WithFolders(host).Select(placed => $$"""

          docker run --rm --pull never --network none --user 0 --volume {{placed.DataFolder}}:/data --entrypoint bash {{ImageFile.Tag}} \
            -c 'chmod 700 /data && { [[ $(stat -c %u /data) == "$APP_UID" ]] || chown -R "$APP_UID" /data; }'
        """));

    /// <summary>Makes the data folders for systemd, each with the user of its unit.</summary>
    public static string FoldersForSystemd(HostPlan host) => string.Concat(WithFolders(host).Select(placed =>
    {
        string user = SystemdUnits.UserOf(placed);
        return $"""

              getent passwd {user} > /dev/null || useradd --system --user-group --no-create-home --shell /usr/sbin/nologin {user}
              install -d -m 700 {placed.DataFolder}
              [[ $(stat -L -c %U {placed.DataFolder}) == {user} ]] || chown -R {user}: {placed.DataFolder}
            """;
    }));

    private static IEnumerable<PlacedContainer> WithFolders(HostPlan host) => host.Containers.Where(c => c.DataFolder is not null);

    private static string HeldFunction(HostPlan host) => $$"""


        # usage: held FOLDER NEAREST USED. Prints the bytes that this network has in FOLDER, or USED if this user may not look.
        held() {
          local folders=("$1"/{{host.NameOf("")}}*) folder
          for folder in "$2" "${folders[@]}"; do
            [[ -r $folder || ! -e $folder ]] || { echo "$3"; return; }
          done
          # du complains of files that a running node deletes, but still prints the total.
          { du -scB1 "${folders[@]}" 2> /dev/null || true; } | tail -n 1 | cut -f 1
        }
        """;

    private static string CheckFunction(HostPlan host) => Invariant($$"""


        # usage: check_disk FOLDER ORDERED STORED own|named|any WHAT REMEDY, with sizes in bytes. An own disk shares its file system with
        # no other, nor with the system. A disk that is only named gets a warning for that. Devices also tell a bind mount from a disk.
        devices=" $(stat -L -c %d /) "
        bytes() { numfmt --to=si --suffix=B --round=nearest --format=%.1f "$1"; }
        check_disk() {
          local folder=$1 ordered=$2 stored=$3 kind=$4 there=$1 size used room mount device spare shared='' fault=''
          local remedy="It should be on $5."$'\n'"$6"$'\n''{{Striping}}'
          if [[ $kind != any ]] && compgen -G "$folder/{{host.NameOf("")}}*" > /dev/null; then
            remedy+=$'\n'"A mount would hide the data that is already in $folder. First run stop.sh, and move that data to the disk."
          fi
          while [[ ! -e $there ]]; do there=$(dirname "$there"); done
          read -r size used room mount < <(df -B1 --output=size,used,avail,target "$there" | tail -n 1) \
            || refuse "df cannot measure $there."
          device=$(stat -L -c %d "$there")
          [[ $devices != *" $device "* ]] || shared="$folder has no file system of its own, but shares the one at $mount"
          devices+="$device "
          spare=$(( (ordered > 0 && ordered < size ? ordered : size) / 100 * {{AlertRules.DiskFreePercentMin}} ))
          (( room >= stored + spare )) || room=$(( room + $(held "$folder" "$there" "$used") ))
          if (( size / {{SizePercentMin}} < ordered / 100 )); then
            fault="$folder is on a file system of only $(bytes "$size"), mounted at $mount"
          elif [[ $kind == own && -n $shared ]]; then
            fault=$shared
          elif [[ $kind == own && ! -d $folder ]]; then
            fault="the folder $folder does not exist, and would be on the file system at $mount"
          elif (( room < stored + spare )); then
            fault="$folder has room for only $(bytes "$room"), but nodes will store $(bytes "$stored"), and $(bytes $spare) must stay free"
            remedy="Enlarge $5, remove other files from it, or shorten storage.retention if it holds an archive."
          elif [[ $kind == named && -n $shared ]]; then
            warn "$shared. A disk that you mount there later would hide the data."
          fi
          [[ -n $fault ]] || return 0
          [[ -n $any_disk ]] || refuse "{{host.Id}}: $fault. $remedy"$'\n''Nothing was started. To start anyway, add {{Override}}.'
          warn "$fault. ${remedy%%$'\n'*}"
        }
        """);

    private static string Check(HostPlan host, DataDisk disk)
    {
        string what = disk.Size is { } size ? $"{disk.Title}, which has {NumberFormat.DiskSize(size.Bytes)} in the scenario" : disk.Title;
        string remedy = disk.Path is not null ? $"Mount it at {disk.Path}, also in /etc/fstab."
            : $"Mount it, for example at /mnt/data. Write that folder as dataPath of the host {disk.Host}, and run rollout again.";
        bool isStated = host.Experiment.Deployment.DiskOf(disk.Containers[0]) is not null;
        string kind = (disk.Path, isStated) switch { (null, _) => "any", (_, true) => "own", _ => "named" };
        return Invariant($"\ncheck_disk {disk.Path ?? "\"$usual\""} {disk.Size?.Bytes ?? 0} {host.Contents.BytesOn(disk)} {kind} ")
            + $"'{what}' \\\n  '{remedy}'";
    }
}
