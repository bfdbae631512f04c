using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity;
using Aurigraph.Runs.Jobs;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>Answers questions one after another, each as <c>--what-if</c> would. It remembers the study of the last scenario, so that a
/// further question about it costs only its own simulations. Not for several threads at once.</summary>
public sealed class InquiryRun
{
    private (Inquiry Inquiry, CapacityStudy Study)? _last;

    /// <summary>Simulates the answer to a question.</summary>
    /// <param name="inquiry">The question.</param>
    /// <param name="jobs">Runs the probes.</param>
    /// <param name="cancellation">Cancels the simulations.</param>
    /// <exception cref="CapacityException">The capacity of the unchanged scenario cannot be determined.</exception>
    /// <exception cref="UnsafeProbeException">A probe violated a safety property.</exception>
    /// <exception cref="OperationCanceledException">The simulations were cancelled.</exception>
    public CaseAnswer Answer(Inquiry inquiry, IJobRunner jobs, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(inquiry);
        CapacityStudy study = StudyOf(inquiry, jobs, cancellation);
        ScenarioCapacity subject = study.Subject!;
        if (inquiry.Question is not { } question)
            return CaseAnswer.Of(study, Unchanged(subject));
        CapacitySettings settings = inquiry.Study.Settings with { Conditions = study.Conditions };
        var cases = new CaseStudy(inquiry.Scenario, subject, settings, new SimulatedProbes(jobs, null) { Purpose = ProbePurpose.Cases });
        return CaseAnswer.Of(study, cases.AskAsync(question, cancellation).GetAwaiter().GetResult());
    }

    private static StudyCase Unchanged(ScenarioCapacity subject) => new("no change", subject.Knee?.Mid, subject.Tuned?.SustainedTps)
    {
        IsSimulated = true,
        Remark = subject.Remark,
        Written = subject,
        Best = subject.Tuned?.Judged,
    };

    private CapacityStudy StudyOf(Inquiry inquiry, IJobRunner jobs, CancellationToken cancellation)
    {
        if (_last is { } last && inquiry.HasStudyOf(last.Inquiry))
            return last.Study;
        CapacityStudy study = StudyRun.Execute(inquiry.Study, [inquiry.Scenario], jobs, display: null, watched: null, cancellation);
        // A cancelled study returns what it has, which must not be taken for the whole.
        cancellation.ThrowIfCancellationRequested();
        _last = (inquiry, study);
        return study;
    }
}
