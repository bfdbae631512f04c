namespace Aurigraph.Rollout.Tests.Running;

/// <summary>Runs start scripts with a temporary folder as the root of their files, which last from one start to the next. Functions take
/// the place of systemd, Docker and the disks. Paths in arguments and answers leave the temporary folder out.</summary>
internal sealed class PretendMachine : IDisposable
{
    /// <summary><c>mounts</c> has the size, the used and the available bytes of each file system. Nodes that are started write a file into
    /// their folder. The owner of a folder is noted beside it.</summary>
    private const string StandIns = """
        for name in useradd getent aurigraph-sim prometheus haproxy timeout; do eval "$name() { :; }"; done
        [[ ! -d $root/usr/local/bin ]] || unset -f aurigraph-sim
        id() { echo "${user:-0}"; }
        mount_of() { local path=${1#"$root"}; while [[ -n $path && -z ${mounts[$path]:-} ]]; do path=${path%/*}; done; echo "${path:-/}"; }
        df() { echo "${mounts[$(mount_of "$3")]} $(mount_of "$3")"; }
        chown() { echo chown "$@"; echo "${2%:}" > "$3.owner"; }
        stat() {
          case ${*: -2:1} in
            %d) mount_of "${!#}" ;;
            %[uU]) cat "${!#}.owner" 2> /dev/null ;;
            *) command stat "$@" ;;
          esac
        }
        run_nodes() {
          local place
          for place in $(cut -d ' ' -f 3 <<< "$planned"); do
            [[ $place == /* ]] || place=$root/docker/volumes/$place
            mkdir -p "$place" && touch "$place/log"
          done
          echo nodes run
        }
        systemctl() { [[ $1 != enable ]] || run_nodes; }
        docker() {
          case $* in
            info*) echo "$root/docker" ;;
            'volume ls'*) ls "$root/docker/volumes" ;;
            'volume inspect'*) ls -d "$root/docker/volumes/${!#}" ;;
            run*) local folder=${10%:*} script=${!#} APP_UID=1654; mkdir -p "$folder"; eval "${script//\/data/$folder}" ;;
            'compose up'*) run_nodes ;;
          esac
        }
        """;

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("aurigraph-machine-");
    private readonly Dictionary<string, string> _mounts = new(StringComparer.Ordinal);

    /// <summary>A machine with only a system disk, of 9 TB.</summary>
    public PretendMachine()
    {
        Directory.CreateDirectory(this["/etc/systemd/system"]);
        Mount("/", 9_000);
    }

    /// <summary>The ID of the user who runs the scripts.</summary>
    public int User { get; set; }

    public string this[string path] => _root.FullName + path;

    /// <summary>Adds a file system that keeps 5 % for root, as ext4 does.</summary>
    public void Mount(string path, double sizeGb, double usedGb = 0)
    {
        Directory.CreateDirectory(this[path]);
        _mounts[path] = FormattableString.Invariant($"{sizeGb * 1e9:0} {usedGb * 1e9:0} {((0.95 * sizeGb) - usedGb) * 1e9:0}");
    }

    /// <summary>Runs the start script of a host from a new rollout.</summary>
    public async Task<(int ExitCode, string Said)> StartAsync(string scenario, string host, string arguments)
    {
        using var written = new WrittenRollout(scenario);
        foreach (string file in written.Find("start.sh").Concat(written.Find("*.service")))
        {
            string text = await File.ReadAllTextAsync(file);
            foreach (string tree in (string[])["/mnt/", "/etc/", "/var/lib/private", "/proc/", "/usr/local/bin"])
                text = text.Replace(tree, this[tree], StringComparison.Ordinal);
            await File.WriteAllTextAsync(file, text);
        }
        (int exit, string said) = await Tool.RunAsync("bash", written["."], "-c", FormattableString.Invariant($"""
            root={_root.FullName} user={User} XDG_STATE_HOME={this["/state"]}
            declare -A mounts=({string.Join(' ', _mounts.Select(mount => $"[{mount.Key}]='{mount.Value}'"))})
            {StandIns}
            . hosts/{host}/start.sh {arguments}
            """));
        return (exit, said.Replace(_root.FullName, "", StringComparison.Ordinal));
    }

    /// <summary>Asserts that the script starts the nodes, and returns its output.</summary>
    public async Task<string> StartsAsync(string scenario, string host, string arguments)
    {
        (int exit, string said) = await StartAsync(scenario, host, arguments);
        Assert.True(exit == 0, said);
        Assert.Contains("nodes run\n", said, StringComparison.Ordinal);
        return said;
    }

    /// <summary>Asserts that the script refuses with these words, and creates nothing.</summary>
    public async Task RefusesAsync(string scenario, string host, string arguments, params string[] words)
    {
        string[] before = Entries();
        (int exit, string said) = await StartAsync(scenario, host, arguments);
        Assert.True(exit == 2 && words.All(part => said.Contains(part, StringComparison.Ordinal)), said);
        Assert.DoesNotContain("nodes run\n", said, StringComparison.Ordinal);
        Assert.Equal(before, Entries());
    }

    public void Dispose() => _root.Delete(recursive: true);

    private string[] Entries() => Directory.GetFileSystemEntries(_root.FullName, "*", SearchOption.AllDirectories);
}
