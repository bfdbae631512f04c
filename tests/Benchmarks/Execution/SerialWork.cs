using System.Diagnostics;
using Akka.Actor;
using Aurigraph.Live.Threads;
using Aurigraph.Node.Ports;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Benchmarks.Contracts;

/// <summary>Measures the work that more cores cannot speed up: what an executor does on one thread or under its lock, and what happens
/// under the lock of the queue that feeds a node's threads.</summary>
internal static class SerialWork
{
    private const int Threads = 2;
    private const int WarmupTurns = 5;
    private const int Turns = 15;
    private const int PartsOfJob = 32;
    private const int JobsInTurn = 5_000;

    /// <summary>Prints a table.</summary>
    public static void Run()
    {
        var ledger = new BusyLedger(BusyLedger.ExperimentOf(microseconds: 5), new FreeContracts(), Threads);
        Console.WriteLine("| work | time |");
        PrintRow("handing out and committing one contract", () => 1e9 / ledger.Saturate());
        PrintRow("adding one part of a job to the queue, and taking it out", NanosecondsInQueue);
    }

    private static void PrintRow(string work, Func<double> nanoseconds)
    {
        double[] turns = [.. Enumerable.Range(0, WarmupTurns + Turns).Select(_ => nanoseconds())];
        Console.WriteLine(FormattableString.Invariant($"| {work} | {turns.Skip(WarmupTurns).Median():N0} ns |"));
    }

    /// <summary>The threads do nothing but compete for the lock, so the time between two parts is at least the time under it.</summary>
    private static double NanosecondsInQueue()
    {
        var queue = new WorkQueue<int>();
        Thread[] threads = [.. Enumerable.Range(0, Threads).Select(_ => new Thread(() => PassJobs(queue)))];
        long began = Stopwatch.GetTimestamp();
        Array.ForEach(threads, thread => thread.Start());
        Array.ForEach(threads, thread => thread.Join());
        return Stopwatch.GetElapsedTime(began).TotalNanoseconds / (Threads * JobsInTurn * PartsOfJob);
    }

    /// <summary>A thread takes no more parts than it has added, so it never finds the queue empty.</summary>
    private static void PassJobs(WorkQueue<int> queue)
    {
        int[] parts = new int[PartsOfJob];
        for (int job = 0; job < JobsInTurn; job++)
        {
            queue.Add(parts);
            for (int part = 0; part < parts.Length; part++)
                queue.TryTake(out _);
        }
    }

    /// <summary>By default, a port spends no time on contracts and runs all lanes on the calling thread.</summary>
    private sealed class FreeContracts : IComputePort
    {
        public void Run(in ComputeJob job, IActorRef replyTo, object completion) =>
            throw new NotSupportedException("An executor starts no jobs.");
    }
}
