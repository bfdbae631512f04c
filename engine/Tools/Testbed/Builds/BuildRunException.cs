namespace Aurigraph.Testbed.Builds;

/// <summary>A build cannot be compared, because one of its runs failed. The message names the build and the cause.</summary>
/// <param name="message">What happened, and what to do.</param>
/// <param name="cause">The underlying exception, if any.</param>
public sealed class BuildRunException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>The exit code of the run; null if it did not start.</summary>
    public int? ExitCode { get; init; }

    /// <summary>The last lines that the run printed.</summary>
    public IReadOnlyList<string> Output { get; init; } = [];
}
