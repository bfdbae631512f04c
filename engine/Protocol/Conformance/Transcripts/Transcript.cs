namespace Aurigraph.Conformance.Transcripts;

/// <summary>A data-driven test: directives with their expected answers.</summary>
/// <param name="Lines">The lines of the file.</param>
/// <param name="Directives">The directives, in order.</param>
public sealed record Transcript(IReadOnlyList<string> Lines, IReadOnlyList<Directive> Directives)
{
    /// <summary>Returns the text with other answers and everything else unchanged.</summary>
    /// <param name="answers">For each directive, the new answer, or null to keep the current one.</param>
    public string Rewritten(IReadOnlyList<IReadOnlyList<string>?> answers)
    {
        ArgumentNullException.ThrowIfNull(answers);
        var lines = new List<string>();
        int next = 0;
        for (int i = 0; i < Directives.Count; i++)
        {
            if (answers[i] is not { } answer)
                continue;
            Directive directive = Directives[i];
            lines.AddRange(Lines.Skip(next).Take(directive.AnswerLine - 1 - next));
            bool isFenced = answer.Any(string.IsNullOrWhiteSpace);
            if (isFenced)
                lines.Add(TranscriptReader.Separator);
            lines.AddRange(answer);
            if (isFenced)
                lines.AddRange([TranscriptReader.Separator, TranscriptReader.Separator]);
            next = directive.EndLine - 1;
        }

        lines.AddRange(Lines.Skip(next));
        return string.Concat(lines.Select(line => line + "\n"));
    }
}
