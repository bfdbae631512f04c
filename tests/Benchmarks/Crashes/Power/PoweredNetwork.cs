using System.Diagnostics;
using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>A network in one process, with a disk image for each node and a client. Lets mishaps happen to it, and checks that it comes
/// back. Use it on the thread that created its <see cref="ImageStore"/>.</summary>
internal sealed class PoweredNetwork : IDisposable
{
    private const int InputOutputError = 5;

    /// <summary>Long enough for a busy machine. Only a failing round waits so long.</summary>
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(2);

    /// <summary>How long the load goes on for a rare call, or for a failure to stop the nodes.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    /// <summary>How long the client listens for acknowledgements while the calls wait. A node that acknowledges too early does so now.
    /// </summary>
    private static readonly TimeSpan LastWords = TimeSpan.FromMilliseconds(50);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    private readonly ImageStore _store;
    private readonly string _folder;
    private readonly string[] _command;
    private readonly List<DiskImage> _disks;
    private readonly PayingClient _client;
    private NodeProcess? _process;
    private int _starts;

    // The kernel reports a failed write to the next sync of that file, also if a later process makes it. So many starts may still end so.
    private int _oldErrorsLeft;

    /// <summary>Creates the disks. Nothing runs yet.</summary>
    /// <param name="program">The executable aurigraph-sim.</param>
    /// <param name="plan">The settings.</param>
    /// <param name="store">Holds the disks.</param>
    /// <param name="folder">Gets the scenario and the output of each start.</param>
    /// <param name="firstPort">The first port of the first node.</param>
    /// <param name="generator">Draws the transfers.</param>
    public PoweredNetwork(string program, NetworkPlan plan, ImageStore store, string folder, int firstPort, SeededGenerator generator)
    {
        (_store, _folder) = (store, Directory.CreateDirectory(folder).FullName);
        string scenario = Path.Combine(_folder, "network.yaml");
        File.WriteAllText(scenario, plan.ToScenario(firstPort));
        _command = [program, "node", "--config", scenario, "--data", store.Data, .. plan.Nodes.SelectMany(node => new[] { "--id", node })];
        _disks = [.. plan.Nodes.Select(node => new DiskImage(store, node))];
        _client = new PayingClient(plan.Nodes, firstPort, generator, plan.RecordBytes is { } bytes ? new RecordBook(bytes) : null);
    }

    /// <summary>The number of transfers that were acknowledged.</summary>
    public long Acknowledged => _client.Acknowledged;

    /// <summary>The starts that ended because the kernel reported a write of an earlier process as failed.</summary>
    public int RepeatedStarts { get; private set; }

    /// <summary>Lets a mishap happen. The nodes are down afterwards.</summary>
    /// <exception cref="RoundFailedException">They did not get as far as its call.</exception>
    public Strike Suffer(Mishap mishap)
    {
        if (mishap.Kind == MishapKind.Reboot)
        {
            Recover();
            Stop();
            Reboot();
            return new Strike(mishap, Call: null);
        }
        Strike strike = RunIntoCall(mishap);
        if (mishap.Kind == MishapKind.PowerCut)
            CutPower(mishap.Early);
        else if (mishap.Kind == MishapKind.FailedCall)
            strike = strike with { HasStopped = FailCall() };
        else if (mishap.Kind == MishapKind.FullStorage)
            strike = strike with { HasStopped = FillStorage() };
        Kill();
        return strike;
    }

    /// <summary>Starts the nodes unless they run. They must take new transfers, and all must have exactly the acknowledged ones.</summary>
    /// <exception cref="RoundFailedException">They do not.</exception>
    public void Recover()
    {
        if (_process is not null)
            return;
        Start(trap: null);
        Settle();
        _client.Pay();
        Settle();
        string? difference = null;
        Require(() => (difference = _client.Difference()) is null, () => difference!);
    }

    /// <summary>Stops the nodes, and lets the program read all their files.</summary>
    /// <exception cref="RoundFailedException">It finds damage.</exception>
    public void Verify()
    {
        Stop();
        Reboot();
        _process = new NodeProcess([.. _command, "--verify"], _store.Data, Path.Combine(_folder, "verify.log"), trap: null);
        AwaitSuccess("--verify");
    }

    /// <summary>Kills the nodes, and copies their images beside their output.</summary>
    public void KeepImages()
    {
        Kill();
        _disks.ForEach(disk => disk.CopyTo(_folder));
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Kill();
        _store.MakeRoom();
        _disks.ForEach(disk => disk.Dispose());
        _client.Dispose();
    }

    /// <summary>Repeats a step until it returns true. Returns false if the time has passed or the process has ended first.</summary>
    private bool Repeat(Func<bool> step, TimeSpan time)
    {
        var waited = Stopwatch.StartNew();
        while (!step())
        {
            if (waited.Elapsed > time || _process!.WaitForExit(PollInterval))
                return false;
        }
        return true;
    }

    private void Require(Func<bool> condition, Func<string> otherwise)
    {
        if (!Repeat(condition, Deadline))
            throw Failure(otherwise());
    }

    private RoundFailedException Failure(string what)
    {
        string error = _process!.LastError.Replace(_store.Data + "/", "", StringComparison.Ordinal);
        return new RoundFailedException(_process.ExitCode is { } code
            ? string.Create(CultureInfo.InvariantCulture, $"{what}; exit code {code}: {error}") : $"{what} after {Deadline}. {error}");
    }

    /// <summary>Starts the nodes, and waits until they are ready or the trap has caught a call.</summary>
    private void Start(CallTrap? trap)
    {
        string log = Path.Combine(_folder, string.Create(CultureInfo.InvariantCulture, $"start-{++_starts:00}.log"));
        NodeProcess process = _process = new NodeProcess([.. _command, "--with-parent"], _store.Data, log, trap);
        if (Repeat(() => process.Calls.Caught is not null || _client.AreAllReady(), Deadline))
            return;
        if (process.ExitCode is null || !IsErrorOfDisk(process.LastError) || _oldErrorsLeft-- <= 0)
            throw Failure("the nodes are not ready");
        RepeatedStarts++;
        Kill();
        Start(trap);
    }

    private static bool IsErrorOfDisk(string message) =>
        message.Contains("Input/output error", StringComparison.Ordinal) || message.Contains("No space left", StringComparison.Ordinal);

    private void Settle() => Require(_client.FollowUp, () => "a transfer is not final");

    private bool PayUnless(bool isDone)
    {
        if (!isDone)
            _client.Pay();
        return isDone;
    }

    /// <summary>Runs the nodes until the call of a mishap waits. If that call does not come, another one takes its place.</summary>
    private Strike RunIntoCall(Mishap mishap)
    {
        var trap = new CallTrap(mishap.Aim);
        if (mishap.IsAtStart)
        {
            Stop();
            Start(trap);
        }
        else
        {
            Recover();
            _process!.Calls.Set(trap);
        }
        CallWatch calls = _process!.Calls;
        bool isInStart = mishap.IsAtStart && calls.Caught is not null;
        if (!Repeat(() => PayUnless(calls.Caught is not null), Patience))
            trap.Widen();
        Require(() => PayUnless(calls.Caught is not null), () => "the nodes write nothing");
        if (!isInStart)
            Repeat(_client.FollowUp, LastWords);
        return new Strike(mishap, calls.Caught) { IsInStart = isInStart, IsSubstitute = trap.IsWidened };
    }

    private void CutPower(EarlyWrites early)
    {
        _disks.ForEach(disk => disk.WriteBack(early));
        _disks.ForEach(disk => disk.CutPower());
        Kill();
        Reboot();
    }

    /// <summary>Returns whether the nodes have stopped. They may go on after a failure that endangers no data.</summary>
    private bool FailCall()
    {
        _process!.Calls.Release(InputOutputError);
        Repeat(() => PayUnless(isDone: false), Patience);
        return _process.ExitCode is not null;
    }

    /// <summary>Returns whether the nodes have stopped.</summary>
    private bool FillStorage()
    {
        _store.Fill();
        _process!.Calls.Release();
        Repeat(FillAndPay, Patience);
        bool hasStopped = _process.ExitCode is not null;
        Kill();
        _store.MakeRoom();
        _oldErrorsLeft = 2 * _disks.Count;
        // No program could go on with such a disk.
        foreach (DiskImage disk in _disks.Where(disk => disk.IsReadOnly))
            disk.Reboot();
        return hasStopped;

        bool FillAndPay()
        {
            _store.Fill();
            return PayUnless(isDone: false);
        }
    }

    private void Reboot()
    {
        _disks.ForEach(disk => disk.Reboot());
        _oldErrorsLeft = 0;
    }

    private void Stop()
    {
        if (_process is null)
            return;
        _process.Stop();
        AwaitSuccess("an orderly stop");
    }

    private void AwaitSuccess(string what)
    {
        if (!_process!.WaitForExit(Deadline) || _process.ExitCode != 0)
            throw Failure($"{what} has not succeeded");
        Kill();
    }

    private void Kill()
    {
        _process?.Dispose();
        _process = null;
    }
}
