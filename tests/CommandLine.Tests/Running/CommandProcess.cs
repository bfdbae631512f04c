using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Aurigraph.CommandLine.Tests.Running;

/// <summary>Runs the built command as a separate process.</summary>
internal sealed partial class CommandProcess : IDisposable
{
    /// <summary>After this time a process counts as stuck. Beside other tests, a cluster can take over a minute to start.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromMinutes(3);

    /// <summary>Test commands are short, so they spend most of their time on compiling, which these variables make quicker. Without the
    /// last one, the runtime also maps its code through a file, which <see cref="StartWithShortFiles"/> would prevent.</summary>
    public static readonly IReadOnlyList<(string Name, string Value)> QuickStart =
        [("DOTNET_TieredCompilation", "1"), ("DOTNET_TieredPGO", "0"), ("DOTNET_EnableWriteXorExecute", "0")];

    private const double SecondsUnderWay = 1;
    private static readonly string Assembly = Path.Combine(AppContext.BaseDirectory, "aurigraph-sim.dll");

    private readonly Process _process;
    private readonly Task<string> _output;
    private readonly Task<string> _error;
    private readonly ConcurrentQueue<string> _errorLines = new();
    private readonly TaskCompletionSource _underWay = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private CommandProcess(Process process, bool listens)
    {
        _process = process;
        if (!listens)
            process.StandardOutput.Close();
        _output = listens ? process.StandardOutput.ReadToEndAsync() : Task.FromResult("");
        _error = ReadErrorAsync();
    }

    /// <summary>The ID of the process.</summary>
    public int Id => _process.Id;

    /// <summary>Starts the command in a folder.</summary>
    public static CommandProcess Start(string folder, IReadOnlyList<string> arguments, params (string Name, string Value)[] environment) =>
        Start(folder, arguments, environment, listens: true, []);

    /// <summary>Starts the command with its output pipe closed.</summary>
    public static CommandProcess StartUnheard(string folder, params string[] arguments) => Start(folder, arguments, [], listens: false, []);

    /// <summary>Starts the command where no file can have more than a few kilobytes, as on a disk that is almost full.</summary>
    public static CommandProcess StartWithShortFiles(string folder, params string[] arguments) =>
        Start(folder, arguments, [], listens: true, ["sh", "-c", "trap '' XFSZ; ulimit -f 8; exec \"$0\" \"$@\""]);

    /// <summary>Starts the command through another one, which must replace itself with it.</summary>
    public static CommandProcess StartThrough(string[] launcher, string folder, params string[] arguments) =>
        Start(folder, arguments, [], listens: true, launcher);

    /// <summary>Starts the command where each sync of one file or folder fails. Needs strace.</summary>
    public static CommandProcess StartWithFailingSync(string folder, string path, params string[] arguments) =>
        Start(folder, arguments, [], listens: true,
        [
            "strace", "-f", "--seccomp-bpf", "-o", "/dev/null", "-P", Path.Combine(folder, path),
            "-e", "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:error=EIO",
        ]);

    private static CommandProcess Start(string folder, IReadOnlyList<string> arguments,
        (string Name, string Value)[] environment, bool listens, string[] launcher)
    {
        string[] command =
            [.. launcher, Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet", "exec", Assembly, .. arguments];
        var start = new ProcessStartInfo(command[0])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
            UseShellExecute = false,
        };
        foreach (string argument in command.Skip(1))
            start.ArgumentList.Add(argument);
        foreach ((string name, string value) in QuickStart.Concat(environment))
            start.Environment[name] = value;
        Process process = Process.Start(start)!;
        process.StandardInput.Close();
        return new CommandProcess(process, listens);
    }

    /// <summary>Runs the command and waits for its end.</summary>
    public static async Task<CommandOutcome> RunAsync(string folder, params string[] arguments)
    {
        using CommandProcess process = Start(folder, arguments);
        return await process.EndAsync();
    }

    /// <summary>Waits until the command reports progress beyond the first second.</summary>
    public async Task UnderWayAsync()
    {
        Task first = await Task.WhenAny(_underWay.Task, _process.WaitForExitAsync()).WaitAsync(Deadline);
        if (first != _underWay.Task)
            Assert.Fail($"The command ended before it reported progress:\n{await _error}");
    }

    /// <summary>Whether a line on standard error has contained a text so far.</summary>
    public bool HasSaid(string text) => _errorLines.Any(line => line.Contains(text, StringComparison.Ordinal));

    /// <summary>The last lines on standard error so far.</summary>
    public string LastSaid => string.Join('\n', _errorLines.TakeLast(8));

    /// <summary>Whether the process has mapped a file with this name. Only on Linux.</summary>
    public bool HasLoaded(string file) => File.ReadLines($"/proc/{_process.Id}/maps").Any(l => l.EndsWith(file, StringComparison.Ordinal));

    /// <summary>Whether the process was started with a variable, given as <c>name=value</c>. Only on Linux.</summary>
    public bool HasVariable(string variable) => File.ReadAllText($"/proc/{_process.Id}/environ").Split('\0').Contains(variable);

    /// <summary>Sends a signal by its short name.</summary>
    public Task SignalAsync(string name) => SendAsync("kill", $"-{name}", _process.Id.ToString());

    /// <summary>Sends a signal to the processes that the command started.</summary>
    public Task SignalChildrenAsync(string name) => SendAsync("pkill", $"-{name}", "-P", _process.Id.ToString());

    private static async Task SendAsync(string program, params string[] arguments)
    {
        using var kill = Process.Start(program, arguments);
        await kill.WaitForExitAsync().WaitAsync(Deadline);
        Assert.Equal(0, kill.ExitCode);
    }

    /// <summary>Waits for the end of the command, for three minutes unless a time is given.</summary>
    public async Task<CommandOutcome> EndAsync(TimeSpan? within = null)
    {
        try
        {
            await _process.WaitForExitAsync().WaitAsync(within ?? Deadline);
        }
        catch (TimeoutException)
        {
            _process.Kill(entireProcessTree: true);
            Assert.Fail($"The command did not end within {within ?? Deadline}.\n{await _output}\n{await _error}");
        }
        return new CommandOutcome(_process.ExitCode, await _output, await _error);
    }

    public void Dispose()
    {
        if (!_process.HasExited)
            _process.Kill(entireProcessTree: true);
        _process.Dispose();
    }

    private async Task<string> ReadErrorAsync()
    {
        while (await _process.StandardError.ReadLineAsync() is { } line)
        {
            _errorLines.Enqueue(line);
            if (Progress().Match(line) is { Success: true } progress &&
                double.Parse(progress.Groups["seconds"].Value, System.Globalization.CultureInfo.InvariantCulture) >= SecondsUnderWay)
                _underWay.TrySetResult();
        }
        return string.Concat(_errorLines.Select(line => line + '\n'));
    }

    [GeneratedRegex("^progress .* (?:virtualSeconds|seconds)=(?<seconds>[0-9.]+) ", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Progress();
}
