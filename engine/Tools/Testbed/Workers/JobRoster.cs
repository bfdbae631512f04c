using Aurigraph.Runs.Jobs;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Workers;

/// <summary>Connects the workers of jobs with the board.</summary>
/// <param name="board">The jobs.</param>
/// <param name="log">Receives a line when a worker comes or goes.</param>
internal sealed class JobRoster(JobBoard board, Action<string> log) : IRoster
{
    /// <inheritdoc/>
    public MemberRole Role => MemberRole.Jobs;

    /// <inheritdoc/>
    public Admission Judge(Applicant worker) => Admission.Granted;

    /// <inheritdoc/>
    public void NoteRefusal(Applicant worker, string reason)
    {
        // Any other worker can do its jobs.
    }

    /// <inheritdoc/>
    public void Enlist(Applicant worker, MemberLink link)
    {
        link.Listen(arrival => board.Complete(worker.Name, JobJson.Read<Completion>(arrival.Text)));
        board.Enlist(worker.Name, worker.Slots, assignment => link.Send(JobJson.Write(assignment)));
        log($"Worker {worker.Name} joined and runs {Counted.Of(worker.Slots, "job")} at a time.");
    }

    /// <inheritdoc/>
    public void Dismiss(Applicant worker, Departure departure)
    {
        bool isLost = departure == Departure.Lost;
        int jobs = board.Remove(worker.Name, isLost);
        if (departure != Departure.Released)
            log($"Worker {worker.Name} {(isLost ? "was lost" : "left")}; {Counted.Of(jobs, "job")} will run again.");
    }
}
