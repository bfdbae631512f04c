using Aurigraph.Units;

namespace Aurigraph.Conformance.Transcripts;

/// <summary>A transcript has an invalid format. The message says what is wrong and what was expected. Long input that it
/// quotes is shortened.</summary>
public sealed class TranscriptException(int line, string message) : Exception(PrintableText.Short(message, 300))
{
    /// <summary>The line number of the error, from 1.</summary>
    public int Line { get; } = line;
}
