using Akka.Actor;
using Aurigraph.Runs.Jobs;

namespace Aurigraph.Testbed.Workers;

/// <summary>The work of a worker for one coordinator, from the first hello to the end of its membership.</summary>
/// <param name="Coordinator">Address of the coordinator.</param>
/// <param name="Name">Name of the worker.</param>
/// <param name="Runner">Runs the jobs.</param>
/// <param name="Settings">The settings.</param>
/// <param name="Over">Cancelled after the end, so that jobs stop.</param>
internal sealed record WorkerSession(Address Coordinator, string Name, IJobRunner Runner, ClusterSettings Settings, CancellationToken Over)
{
    private int _completed;

    /// <summary>How the session ends. It fails with a <see cref="ClusterException"/> if the coordinator refuses the worker.</summary>
    public TaskCompletionSource<SessionEnd> End { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>How many jobs gave a result.</summary>
    public int Completed => Volatile.Read(ref _completed);

    /// <summary>Whether the coordinator has admitted the worker.</summary>
    public bool IsEnlisted { get; set; }

    /// <summary>Ends the session without a goodbye of the coordinator.</summary>
    public void GiveUp() => End.TrySetResult(IsEnlisted ? SessionEnd.Lost : SessionEnd.Unanswered);

    /// <summary>Runs a job. The answer carries any failure to the coordinator.</summary>
    /// <exception cref="OperationCanceledException">The session is over.</exception>
    public async Task<Completion> RunAsync(Assignment assignment)
    {
        try
        {
            Type kind = Settings.Kinds.FirstOrDefault(k => k.Name == assignment.Kind)
                ?? throw new NotSupportedException($"Workers do not run jobs of the kind {assignment.Kind}.");
            object result = await Runner.RunAsync((IJob<object>)JobJson.Read(assignment.Job, kind), Over).ConfigureAwait(false);
            Interlocked.Increment(ref _completed);
            return new Completion(assignment.Ticket, JobJson.Write(result));
        }
        catch (Exception problem) when (!Over.IsCancellationRequested)
        {
            return new Completion(assignment.Ticket, null, problem.ToString());
        }
    }
}

/// <summary>How a session ends.</summary>
internal enum SessionEnd
{
    /// <summary>The worker never became a member.</summary>
    Unanswered,

    /// <summary>The coordinator died or was cut off, or the cluster removed the worker.</summary>
    Lost,

    /// <summary>The coordinator said goodbye.</summary>
    Finished,
}
