using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>What a cluster did while it was measured.</summary>
/// <param name="Tps">Answers per second.</param>
/// <param name="P50Ms">Median time from sending to the answer.</param>
/// <param name="MeanMs">Mean of that time.</param>
/// <param name="Cores">CPU seconds per second of each member.</param>
internal sealed record EtcdFigures(double Tps, double P50Ms, double MeanMs, IReadOnlyList<double> Cores)
{
    public override string ToString() =>
        $"{Tps:0.0}/s, p50 {P50Ms:0.000} ms, mean {MeanMs:0.000} ms, " +
        $"{Cores.Sum():0.0000} cores ({string.Join(' ', Cores.Select(c => $"{c:0.0000}"))})";
}

/// <summary>Sends requests to a cluster, and measures them after a warm-up.</summary>
/// <param name="members">Those whose CPU time is measured.</param>
/// <param name="seed">Decides arrivals and contents.</param>
internal sealed class EtcdLoad(IReadOnlyList<EtcdMember> members, int seed)
{
    public const int Clients = 256;

    private readonly Random _random = new(seed);

    /// <summary>Poisson arrivals that do not wait for answers.</summary>
    public Task<EtcdFigures> OpenAsync(Func<Random, Task> request, double rate, double warmUpSeconds, double seconds) =>
        MeasureAsync(warmUpSeconds, seconds, (answers, clock, end) => Task.Factory.StartNew(() =>
        {
            List<Task> sent = [];
            for (double due = Gap(rate); due < end; due += Gap(rate))
            {
                if (due - clock.Elapsed.TotalSeconds is > 0 and var wait)
                    _ = WaitMicroseconds((uint)(wait * 1e6)); // A signal only ends the wait early.
                sent.Add(TimeAsync(request, _random, answers, clock));
            }
            return Task.WhenAll(sent);
        }, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default).Unwrap());

    /// <summary><see cref="Clients"/> clients, each of which sends again as soon as it has its answer.</summary>
    public Task<EtcdFigures> ClosedAsync(Func<Random, Task> request, double warmUpSeconds, double seconds) =>
        MeasureAsync(warmUpSeconds, seconds, (answers, clock, end) => Task.WhenAll(
            Enumerable.Range(0, Clients).Select(_ => new Random(_random.Next())).Select(random => Task.Run(async () =>
            {
                while (clock.Elapsed.TotalSeconds < end)
                    await TimeAsync(request, random, answers, clock);
            }))));

    // The waits of .NET take whole milliseconds, which would send requests in groups that etcd then writes together.
    [DllImport("libc", EntryPoint = "usleep")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int WaitMicroseconds(uint microseconds);

    private static async Task TimeAsync(Func<Random, Task> request, Random random, ConcurrentQueue<Answer> answers, Stopwatch clock)
    {
        double sent = clock.Elapsed.TotalSeconds;
        await request(random).ConfigureAwait(false);
        answers.Enqueue(new Answer(sent, clock.Elapsed.TotalSeconds));
    }

    private static async Task UntilAsync(Stopwatch clock, double seconds)
    {
        using PeriodicTimer timer = new(TimeSpan.FromSeconds(Math.Max(0.001, seconds - clock.Elapsed.TotalSeconds)));
        await timer.WaitForNextTickAsync().ConfigureAwait(false);
    }

    private double Gap(double rate) => -Math.Log(1 - _random.NextDouble()) / rate;

    private async Task<EtcdFigures> MeasureAsync(double warmUp, double seconds, Func<ConcurrentQueue<Answer>, Stopwatch, double, Task> send)
    {
        ConcurrentQueue<Answer> answers = new();
        var clock = Stopwatch.StartNew();
        Task sending = send(answers, clock, warmUp + seconds);
        await UntilAsync(clock, warmUp).ConfigureAwait(false);
        double from = clock.Elapsed.TotalSeconds;
        TimeSpan[] before = [.. members.Select(m => m.CpuTime)];
        await UntilAsync(clock, warmUp + seconds).ConfigureAwait(false);
        double to = clock.Elapsed.TotalSeconds;
        double[] cores = [.. members.Zip(before, (m, time) => (m.CpuTime - time).TotalSeconds / (to - from))];
        await sending.ConfigureAwait(false);

        double[] times = [.. answers.Where(a => a.Sent >= from).Select(a => (a.Received - a.Sent) * 1000).Order()];
        return new EtcdFigures(answers.Count(a => a.Received >= from && a.Received < to) / (to - from),
            times[times.Length / 2], times.Average(), cores);
    }

    /// <summary>Times in seconds since the load began.</summary>
    private readonly record struct Answer(double Sent, double Received);
}
