using Aurigraph.Runs.Jobs;

namespace Aurigraph.Testbed.Workers;

/// <summary>The jobs that a worker runs for one coordinator.</summary>
/// <param name="runner">Runs them.</param>
/// <param name="kinds">The types of the jobs that it may run.</param>
/// <param name="link">Leads to the coordinator.</param>
internal sealed class JobSession(IJobRunner runner, IReadOnlyList<Type> kinds, MemberLink link)
{
    private int _completed;

    /// <summary>How many jobs gave a result.</summary>
    public int Completed => Volatile.Read(ref _completed);

    /// <summary>Answers assignments until the link ends, and then cancels the jobs that still run.</summary>
    public async Task ServeAsync()
    {
        using var over = new CancellationTokenSource();
        CancellationToken cancellation = over.Token;
        link.Listen(arrival => _ = AnswerAsync(JobJson.Read<Assignment>(arrival.Text), cancellation));
        await link.Ended.ConfigureAwait(false);
        await over.CancelAsync().ConfigureAwait(false);
    }

    /// <summary>Runs a job. The answer carries any failure to the coordinator.</summary>
    private async Task AnswerAsync(Assignment assignment, CancellationToken cancellation)
    {
        Completion completion;
        try
        {
            Type kind = kinds.FirstOrDefault(k => k.Name == assignment.Kind)
                ?? throw new NotSupportedException($"Workers do not run jobs of the kind {assignment.Kind}.");
            object result = await runner.RunAsync((IJob<object>)JobJson.Read(assignment.Job, kind), cancellation).ConfigureAwait(false);
            Interlocked.Increment(ref _completed);
            completion = new Completion(assignment.Ticket, JobJson.Write(result));
        }
        catch (Exception problem)
        {
            completion = new Completion(assignment.Ticket, null, problem.ToString());
        }
        link.Send(JobJson.Write(completion));
    }
}
