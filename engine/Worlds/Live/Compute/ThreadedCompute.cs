using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Live.Threads;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Compute;

/// <summary>Runs jobs on its own threads, apart from the threads that handle messages. A job whose payload is only described has no work
/// and completes at once. Jobs of admission have as many threads again, so that a backlog of signatures delays no admitted
/// transaction.</summary>
public sealed class ThreadedCompute : IComputePort, IDisposable
{
    // Unbounded: nodes limit their jobs by mempools, windows and one apply at a time.
    private readonly WorkQueue<Part> _parts = new();
    private readonly WorkQueue<Part> _admissionParts = new();
    private readonly int _threads;
    private readonly Action<Exception> _failed;
    private int _hasAdmissionThreads;

    /// <summary>Starts the threads.</summary>
    /// <param name="threads">Number of threads, at least 1.</param>
    /// <param name="failed">Called when a job throws, which is a bug in the program.</param>
    public ThreadedCompute(int threads, Action<Exception> failed)
    {
        (_threads, _failed) = (threads, failed);
        StartThreads(_parts, "compute");
    }

    /// <summary>The execution of a batch lasts at least this multiple of its CPU time; at least 1.</summary>
    public double ApplySlowdown { get; init; } = 1;

    /// <inheritdoc/>
    public void Run(in ComputeJob job, IActorRef replyTo, object completion)
    {
        if (job.Work is not { } work)
        {
            replyTo.Tell(completion);
            return;
        }
        if (!job.HasCalls && IsShort(job.Kind, job.Items, job.Bytes))
        {
            work(0, 1);
            replyTo.Tell(completion);
            return;
        }
        // Other systems have no CPU clock for a thread, so its waits for the disk would be multiplied too.
        if (job.Kind == ComputeKind.Apply && ApplySlowdown > 1 && OperatingSystem.IsLinux())
            work = SlowedWork.Of(work, ApplySlowdown);
        int parts = Math.Min(job.PartsMax, _threads);
        var shared = new Job(work, parts, replyTo, completion);
        if (job.IsAdmission && Interlocked.Exchange(ref _hasAdmissionThreads, 1) == 0)
            StartThreads(_admissionParts, "compute in");
        (job.IsAdmission ? _admissionParts : _parts).Add([.. Enumerable.Range(0, parts).Select(number => new Part(shared, number))]);
    }

    /// <inheritdoc/>
    public void RunInParallel(IParallelBatch batch) => new ParallelRun(batch, Math.Min(batch.Lanes, _threads), RunUnawaited).Run();

    /// <inheritdoc/>
    public void Spend(Duration cpu) => BusyThread.Spend(cpu);

    /// <inheritdoc/>
    public void Dispose()
    {
        _parts.Complete();
        _admissionParts.Complete();
    }

    /// <summary>Whether a job runs on the calling thread.</summary>
    public bool IsShort(ComputeKind kind, long items, long bytes) =>
        kind != ComputeKind.VerifySignatures && NodeCosts.IsShortJob(kind == ComputeKind.Apply, items, bytes);

    private void RunUnawaited(Action work) => _parts.Add([new Part(new Job((_, _) => work(), parts: 1, ActorRefs.Nobody, work), 0)]);

    private void StartThreads(WorkQueue<Part> parts, string name)
    {
        for (int i = 0; i < _threads; i++)
            new Thread(() => Work(parts)) { IsBackground = true, Name = $"{name} {i + 1}" }.Start();
    }

    private void Work(WorkQueue<Part> parts)
    {
        while (parts.TryTake(out Part part))
            Work(part);
    }

    private void Work(Part part)
    {
        try
        {
            part.Job.Work(part.Number, part.Job.Parts);
        }
        catch (Exception problem)
        {
            _failed(problem);
            return;
        }
        part.Job.PartDone();
    }

    private readonly record struct Part(Job Job, int Number);

    private sealed class Job(Action<int, int> work, int parts, IActorRef replyTo, object completion)
    {
        private int _left = parts;

        public Action<int, int> Work => work;

        public int Parts { get; } = parts;

        public void PartDone()
        {
            if (Interlocked.Decrement(ref _left) == 0)
                replyTo.Tell(completion);
        }
    }
}
