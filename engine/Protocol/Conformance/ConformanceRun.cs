using Aurigraph.Conformance.Comparison;
using Aurigraph.Conformance.Interaction;
using Aurigraph.Conformance.Transcripts;
using Aurigraph.Conformance.Vectors;

namespace Aurigraph.Conformance;

/// <summary>
/// Runs a transcript against the consensus core and compares the answers with the expected ones.
/// <para>Compares the meaning of answers at three levels (see <see cref="Level"/>). Ignores log output, descriptions of a Ready, the
/// drawing above a committed index, and the text of errors.</para>
/// </summary>
public sealed class ConformanceRun
{
    private readonly ConfigurationVectors _configurations;
    private readonly InteractionEnvironment _environment = new();

    private ConformanceRun(bool countsFromZero) => _configurations = new ConfigurationVectors(countsFromZero);

    /// <summary>Runs all directives of a transcript in order, starting without nodes.</summary>
    /// <param name="file">The name of the transcript for reports.</param>
    /// <param name="transcript">The transcript.</param>
    /// <param name="countsFromZero">Whether members of the first configuration have the next index 0, as in older transcripts of
    /// etcd raft, instead of 1.</param>
    /// <exception cref="TranscriptException">A directive is invalid. The exception has its line.</exception>
    public static FileOutcome Of(string file, Transcript transcript, bool countsFromZero = false)
    {
        ArgumentNullException.ThrowIfNull(transcript);
        var run = new ConformanceRun(countsFromZero);
        return new FileOutcome(file, [.. transcript.Directives.Select(run.Judge)]);
    }

    /// <summary>Returns the transcript with each differing answer replaced by the actual one.</summary>
    public static string Rewritten(Transcript transcript, FileOutcome outcome)
    {
        ArgumentNullException.ThrowIfNull(transcript);
        ArgumentNullException.ThrowIfNull(outcome);
        return transcript.Rewritten([.. outcome.Directives.Select(d => d.Verdict == Verdict.Differs ? d.Answer.Lines : null)]);
    }

    private DirectiveOutcome Judge(Directive directive)
    {
        Answer answer = Answer(directive);
        if (!answer.IsSupported)
            return new DirectiveOutcome(directive, answer, Verdict.Unsupported, answer.Lines);
        IReadOnlyList<string> differences = AnswerComparison.Differences(directive, answer);
        return new DirectiveOutcome(directive, answer, differences.Count == 0 ? Verdict.Pass : Verdict.Differs, differences)
        {
            IgnoredFields = ExtraFields.In(directive),
        };
    }

    private Answer Answer(Directive directive) => directive.Command switch
    {
        "committed" => QuorumVectors.Committed(directive),
        "vote" => QuorumVectors.Vote(directive),
        "simple" or "enter-joint" or "leave-joint" => _configurations.Answer(directive),
        _ => _environment.Answer(directive),
    };
}
