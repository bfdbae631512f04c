using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using Aurigraph.Experiment;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>Cuts the power of real nodes on disk images at random calls, also after kills and failed writes. A round passes if all nodes
/// then start by themselves, take new transfers, and have each acknowledged transfer once.</summary>
internal sealed class PowerStudy
{
    private const int RoundsPerNetwork = 10;
    private const int NodesMax = 5;

    private readonly string _program;
    private readonly string _folder;
    private readonly ulong _seed;
    private readonly int _firstPort;
    private readonly TextWriter _output;
    private readonly List<Strike> _strikes = [];
    private int _failed;
    private long _acknowledged;
    private int _repeatedStarts;

    private PowerStudy(string program, string folder, ulong seed, int firstPort, TextWriter output) =>
        (_program, _folder, _seed, _firstPort, _output) = (program, folder, seed, firstPort, output);

    /// <summary>Why the study cannot run on this machine; null if it can.</summary>
    public static string? Obstacle
    {
        get
        {
            if (!OperatingSystem.IsLinux() || RuntimeInformation.ProcessArchitecture != Architecture.X64)
                return "Power is cut only on Linux for x64.";
            return ProgramOnPath.Find("mkfs.ext4") is null ? "There is no mkfs.ext4 on PATH (Debian: package e2fsprogs)."
                : OwnThread.Run(TryOut);
        }
    }

    private bool KeepsImages { get; init; }

    private bool HasRecords { get; init; }

    /// <summary>Runs the study and prints a line per round.</summary>
    /// <param name="arguments">The program, a folder for its output, and the options <c>--rounds N</c> (default 100), <c>--first N</c>, the
    /// number of the first round (default 1), <c>--seed S</c> (default 1), <c>--port P</c>, the first of 15 ports (default: free ones),
    /// <c>--keep</c>, which keeps the images of a failed round, and <c>--records</c>, with which each transfer also writes records.</param>
    /// <param name="output">Gets the lines.</param>
    /// <returns>The exit code: 0 when every round passed, 3 when one failed, 2 when the study cannot run.</returns>
    public static int Run(string[] arguments, TextWriter output)
    {
        bool keeps = StudyOptions.Take(ref arguments, "--keep"), hasRecords = StudyOptions.Take(ref arguments, "--records");
        if (arguments is not [var program, var folder, .. var rest] || rest.Length % 2 != 0 || !File.Exists(program))
        {
            output.WriteLine("Usage: power PROGRAM FOLDER [--rounds N] [--first N] [--seed S] [--port P] [--keep] [--records]: "
                + "PROGRAM is the executable aurigraph-sim, FOLDER receives its output.");
            return 2;
        }
        if (Obstacle is { } obstacle)
        {
            output.WriteLine(obstacle);
            return 2;
        }
        int port = StudyOptions.Number(rest, "--port", 0) is > 0 and int given ? given
            : FreePorts.Find(NodesMax * LiveSettings.PortsPerNode) ?? throw new IOException("No ports are free.");
        ulong seed = (ulong)StudyOptions.Number(rest, "--seed", 1);
        var study = new PowerStudy(Path.GetFullPath(program), Path.GetFullPath(folder), seed, port, output)
        {
            KeepsImages = keeps,
            HasRecords = hasRecords,
        };
        return OwnThread.Run(() => study.Play(StudyOptions.Number(rest, "--first", 1), StudyOptions.Number(rest, "--rounds", 100)));
    }

    private static string? TryOut()
    {
        try
        {
            using var store = new ImageStore(Path.GetTempPath());
            using var disk = new DiskImage(store, "trial");
            disk.CutPower();
            new CallWatch(store.Data).Start(() => true);
            return null;
        }
        catch (IOException problem)
        {
            return $"Cutting power needs root, loop devices and seccomp. {problem.Message}";
        }
    }

    private int Play(int first, int rounds)
    {
        using var store = new ImageStore(_folder);
        for (int round = first; round < first + rounds;)
            round = PlayNetwork(store, round, first + rounds - 1) + 1;
        Summarize(rounds);
        return _failed == 0 ? 0 : 3;
    }

    /// <summary>Plays rounds on a new network until its time is over or a round fails. Returns the last round played.</summary>
    private int PlayNetwork(ImageStore store, int first, int lastOfStudy)
    {
        int number = (first - 1) / RoundsPerNetwork;
        int last = Math.Min(lastOfStudy, (number + 1) * RoundsPerNetwork);
        var plan = NetworkPlan.Draw(_seed, number, HasRecords);
        string folder = Path.Combine(_folder, string.Create(CultureInfo.InvariantCulture, $"from-round-{first:000}"));
        _output.WriteLine($"A new network in {folder}: {plan}");
        SeededGenerator transfers = new SeededGenerator(_seed).Derive("transfers", first);
        using var network = new PoweredNetwork(_program, plan, store, folder, _firstPort, transfers);
        int round = first;
        while (PlayRound(network, round, RoundPlan.Draw(_seed, round, plan, round == first), isLast: round == last) && round < last)
            round++;
        _acknowledged += network.Acknowledged;
        _repeatedStarts += network.RepeatedStarts;
        return round;
    }

    private bool PlayRound(PoweredNetwork network, int round, IReadOnlyList<Mishap> mishaps, bool isLast)
    {
        var watch = Stopwatch.StartNew();
        int earlier = _strikes.Count;
        string? failure = null;
        try
        {
            foreach (Mishap mishap in mishaps)
                _strikes.Add(network.Suffer(mishap));
            network.Recover();
            if (isLast)
                network.Verify();
        }
        catch (RoundFailedException failed)
        {
            failure = $"FAILED: {failed.Message}";
            _failed++;
            if (KeepsImages)
                network.KeepImages();
        }
        _output.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"round {round} ({watch.Elapsed.TotalSeconds:0.0} s): {string.Join("; ", _strikes.Skip(earlier))}: {failure ?? "passed"}"));
        return failure is null;
    }

    private void Summarize(int rounds)
    {
        CallKind[] kinds = Enum.GetValues<CallKind>();
        _output.WriteLine($"\n| calls hit | {string.Join(" | ", kinds)} |\n| --- |{string.Concat(kinds.Select(_ => " --- |"))}");
        foreach (FolderPart part in Enum.GetValues<FolderPart>())
        {
            IEnumerable<int> counts = kinds.Select(kind => _strikes.Count(s => s.Call?.Part == part && s.Call.Kind == kind));
            _output.WriteLine($"| {part} | {string.Join(" | ", counts)} |");
        }
        IEnumerable<string> mishaps = _strikes.CountBy(s => s.Mishap.Kind).OrderBy(kind => kind.Key)
            .Select(kind => string.Create(CultureInfo.InvariantCulture, $"{kind.Value} {kind.Key}"));
        _output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""

            Mishaps: {string.Join(", ", mishaps)}.
            {_strikes.Count(s => s.IsInStart)} hit a start, and {_strikes.Count(s => s.IsSubstitute)} hit a substitute for their call.
            {_strikes.Count(s => s.HasStopped)} failures stopped the nodes, and {_repeatedStarts} starts reported such a failure again.
            {rounds - _failed} of {rounds} rounds passed, with {_acknowledged} acknowledged transfers.
            """));
    }
}
