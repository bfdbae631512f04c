namespace Aurigraph.CommandLine;

/// <summary>Exit codes of the process.</summary>
internal static class ExitCode
{
    /// <summary>Success; all thresholds hold.</summary>
    public const int Done = 0;

    /// <summary>Internal error.</summary>
    public const int Internal = 1;

    /// <summary>Error in a file or on the command line, such as a path that cannot be written.</summary>
    public const int Usage = 2;

    /// <summary>A threshold failed, a check found a difference, or a live run lost a host.</summary>
    public const int Failed = 3;

    /// <summary>A safety property was violated.</summary>
    public const int Violation = 4;

    /// <summary>Cancelled; partial results were written.</summary>
    public const int Cancelled = 130;
}
