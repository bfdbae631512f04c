namespace Aurigraph.CommandLine.Tests.Running;

/// <summary>Runs the command inside this process, which is faster because its code is compiled only once for all tests. Tests that need a
/// separate process, for signals, child nodes or another seed of string hashes, use <see cref="CommandProcess"/>.</summary>
internal static class CommandCall
{
    // After this time a call counts as stuck. The longest is the study of the four options, which needs five minutes of a fast core, and
    // shares the machine with other studies.
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(30);

    /// <summary>One call at a time, because the current folder belongs to the whole process.</summary>
    private static readonly SemaphoreSlim Turn = new(1, 1);

    /// <summary>Runs the command in a folder and waits for its end.</summary>
    public static async Task<CommandOutcome> RunAsync(string folder, params string[] arguments)
    {
        await Turn.WaitAsync();
        string before = Directory.GetCurrentDirectory();
        try
        {
            Directory.SetCurrentDirectory(folder);
            return await RunAnywhereAsync(arguments);
        }
        finally
        {
            Directory.SetCurrentDirectory(before);
            Turn.Release();
        }
    }

    /// <summary>Runs the command in any folder: all paths among the arguments are absolute.</summary>
    public static async Task<CommandOutcome> RunAnywhereAsync(params string[] arguments)
    {
        var said = new CapturedConsole();
        int code = await Task.Run(() =>
        {
            said.Capture();
            return Program.Main(arguments);
        }).WaitAsync(Deadline);
        return new CommandOutcome(code, said.Output, said.Error);
    }
}
