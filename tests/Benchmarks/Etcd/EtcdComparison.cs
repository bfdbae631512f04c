using System.Runtime.InteropServices;

namespace Aurigraph.Benchmarks.Etcd;

/// <summary>Measures the live node beside etcd. Both clusters run at the same time on the same disk, so that a change in the speed of the
/// machine hits both and leaves the ratios alone.</summary>
internal static class EtcdComparison
{
    private const string Help = """
        Usage: etcd PROGRAM FOLDER [OPTIONS]: PROGRAM is the executable aurigraph-sim, and the members sync to the disk of FOLDER.
        It needs Linux.
          --seconds S         length of the load, in stages of 20 s (default 80; 0 for none)
          --idle S            how long idle followers are measured, after the load (default 10; 0 for not at all)
          --rate N            transactions per second (default 185)
          --batch N           most transactions in an entry of the node's log (default 1, as in etcd)
          --puts N            measures the highest rate of puts instead, with N in each entry; the sides then take turns. Needs root.
          --keys N            with --puts: the keys that both sides start with (default 100000)
          --value N           with --puts: the bytes of a value (default 1000)
          --memory MB         with --puts: the limit of each member, with its page cache (default 2000)
          --open N            with --puts: the batches that clients keep under way (default 32)
          --rounds N          with --puts: the turns of each side (default 3)
          --sides NAME,...    node, etcd or both (default)
          --etcd PATH         the executable of etcd (default: on the PATH; Debian's package is etcd-server)
          --environment FILE  lines NAME=VALUE that replace the runtime settings of this build, to measure another one
        """;

    /// <summary>Runs the comparison and prints a table, row by row.</summary>
    /// <returns>The exit code: 0 with figures, 2 for bad arguments, 3 if a cluster failed or the run was ended.</returns>
    public static async Task<int> RunAsync(string[] arguments)
    {
        if (arguments is not [var program, var place, .. var rest] || rest.Length % 2 != 0 || !OperatingSystem.IsLinux()
            || rest.Where((_, at) => at % 2 == 0).Except(EtcdSettings.Names).Any())
        {
            await Console.Error.WriteLineAsync(Help).ConfigureAwait(false);
            return 2;
        }
        string folder = Directory.CreateDirectory(Path.Combine(place, $"beside-etcd-{Guid.NewGuid():N}")).FullName;
        using var stop = new CancellationTokenSource();
        using var termination = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
        {
            signal.Cancel = true; // The members must be ended first.
            stop.Cancel();
        });
        try
        {
            var settings = new EtcdSettings(Path.GetFullPath(program), folder, rest);
            Func<EtcdSettings, CancellationToken, Task> compare = settings.Puts > 0 ? PutComparison.RunAsync : CompareAsync;
            await compare(settings, stop.Token).ConfigureAwait(false);
        }
        catch (Exception problem) when (problem is InvalidOperationException or OperationCanceledException)
        {
            await Console.Error.WriteLineAsync($"{problem.Message} The logs are in {folder}.").ConfigureAwait(false);
            return 3;
        }
        Directory.Delete(folder, recursive: true);
        return 0;
    }

    private static async Task CompareAsync(EtcdSettings settings, CancellationToken stop)
    {
        using ICluster? nodes = settings.Has("node") ? new NodeCluster(settings, settings.Folder) : null;
        using ICluster? etcd = settings.Has("etcd") ? new EtcdCluster(settings, settings.Folder) : null;
        MeasuredCluster?[] sides = [.. new[] { nodes, etcd }.Select(c => c is null ? null : new MeasuredCluster(c, stop))];
        double?[] starts = await BothAsync<double?>(sides, async s => await s.StartAsync().ConfigureAwait(false)).ConfigureAwait(false);
        Console.WriteLine($"Processes of the nodes: {sides[0]?.Roles ?? "none"}. Of etcd: {sides[1]?.Roles ?? "none"}.");
        Console.WriteLine("| figure | node | etcd | node / etcd |\n| --- | ---: | ---: | ---: |");
        Row("CPU time from start to ready, ms", starts, ms => ms);
        List<StageFigures?[]> stages = [];
        while (stages.Count < settings.Stages)
        {
            stages.Add(await BothAsync(sides, s => s.LoadAsync()).ConfigureAwait(false));
            StageRows((stages.Count - 1) * EtcdSettings.StageSeconds, stages[^1]);
        }
        if (stages.Count > 1)
            Row("median finality, first stage / last stage", [0, 1], side => stages[0][side]?.FinalityMs / stages[^1][side]?.FinalityMs);
        if (settings.IdleSeconds > 0)
        {
            Usage?[] idle = await BothAsync<Usage?>(sides, async s => await s.IdleAsync(settings.IdleSeconds).ConfigureAwait(false))
                .ConfigureAwait(false);
            Row("idle follower: % of a core", idle, u => u?.ProcessorMs / 10);
            Row("idle follower: wake-ups per second", idle, u => u?.WakeUps);
        }
        await Task.WhenAll(sides.OfType<MeasuredCluster>().Select(s => s.CheckFollowersAsync())).ConfigureAwait(false);
    }

    private static void StageRows(int start, StageFigures?[] stage)
    {
        string when = $"{start} to {start + EtcdSettings.StageSeconds} s";
        Row($"{when}: entries per second", stage, s => s?.EntriesPerSecond);
        Row($"{when}: follower, CPU time per entry, ms", stage, s => s?.Follower.ProcessorMs);
        Row($"{when}: follower, wake-ups per entry", stage, s => s?.Follower.WakeUps);
        Row($"{when}: leader, CPU time per entry, ms", stage, s => s?.Leader.ProcessorMs);
        Row($"median finality after {start + EtcdSettings.WarmupSeconds} s, ms", stage, s => s?.FinalityMs);
    }

    private static Task<T?[]> BothAsync<T>(MeasuredCluster?[] sides, Func<MeasuredCluster, Task<T>> measure) =>
        Task.WhenAll(sides.Select(async side => side is null ? default : await measure(side).ConfigureAwait(false)));

    private static void Row<T>(string name, T[] sides, Func<T, double?> figure)
    {
        (double? node, double? etcd) = (figure(sides[0]), figure(sides[1]));
        Console.WriteLine($"| {name} | {node:#,0.00} | {etcd:#,0.00} | {node / etcd:0.00} |");
    }
}
