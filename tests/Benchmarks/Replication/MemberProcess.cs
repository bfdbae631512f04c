using System.Diagnostics;
using System.Globalization;

namespace Aurigraph.Benchmarks.Replication;

/// <summary>A member in a separate process, with the runtime settings of live nodes for every implementation.</summary>
internal sealed class MemberProcess : IAsyncDisposable
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromMinutes(2);

    private readonly Process _process;
    private readonly string _name;

    private MemberProcess(Process process, string name) => (_process, _name) = (process, name);

    /// <summary>Starts a member. It may take some time until it leads or follows.</summary>
    /// <exception cref="InvalidOperationException">The member did not start; its messages are on standard error.</exception>
    public static async Task<MemberProcess> StartAsync(string side, int number, IReadOnlyList<int> ports, string folder, Load load)
    {
        Process process = OwnProgram.Start(
            "consensus-member", side, number.ToString(CultureInfo.InvariantCulture), string.Join(',', ports), folder, load.Name);
        var member = new MemberProcess(process, $"{side} {number}");
        string answer = await member.ReadAsync().ConfigureAwait(false);
        return answer == "up" ? member : throw new InvalidOperationException($"Member {member._name} answered '{answer}' instead of 'up'.");
    }

    /// <summary>Asks whether it leads, for its commit index, and for its CPU time in seconds.</summary>
    public async Task<(bool Leads, long Committed, double Processor)> StateAsync()
    {
        string[] words = (await AskAsync("state").ConfigureAwait(false)).Split(' ');
        return (bool.Parse(words[0]), long.Parse(words[1], CultureInfo.InvariantCulture),
            double.Parse(words[2], CultureInfo.InvariantCulture));
    }

    /// <summary>Runs the load on this member, which must be the leader.</summary>
    /// <exception cref="LeadershipLostException">It lost its leadership.</exception>
    public async Task<Figures> RunAsync(string? form, double seconds)
    {
        string answer = await AskAsync(string.Create(CultureInfo.InvariantCulture, $"run {form ?? "-"} {seconds:R}")).ConfigureAwait(false);
        return answer == MemberHost.Lost
            ? throw new LeadershipLostException($"Member {_name} lost its leadership.") : Figures.Parse(answer.Split(' '));
    }

    /// <summary>Stops the member in an orderly way, and kills it after a timeout.</summary>
    public async ValueTask DisposeAsync()
    {
        _process.StandardInput.Close();
        using var timeout = new CancellationTokenSource(AnswerTimeout);
        try
        {
            await _process.WaitForExitAsync(timeout.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            await Console.Error.WriteLineAsync(
                $"Member {_name} did not stop within {AnswerTimeout.TotalMinutes:0} minutes and was killed.").ConfigureAwait(false);
            _process.Kill();
        }
        _process.Dispose();
    }

    private async Task<string> AskAsync(string what)
    {
        await _process.StandardInput.WriteLineAsync(what).ConfigureAwait(false);
        await _process.StandardInput.FlushAsync().ConfigureAwait(false);
        return await ReadAsync().ConfigureAwait(false);
    }

    private async Task<string> ReadAsync() =>
        await _process.StandardOutput.ReadLineAsync().WaitAsync(AnswerTimeout).ConfigureAwait(false)
        ?? throw new InvalidOperationException($"Member {_name} exited unexpectedly; its messages are above.");
}
