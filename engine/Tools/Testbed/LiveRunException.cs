namespace Aurigraph.Testbed;

/// <summary>A live run cannot continue. The message says what happened, where, and what to do.</summary>
public sealed class LiveRunException : Exception
{
    /// <summary>Creates the exception with its message.</summary>
    public LiveRunException(string message)
        : base(message)
    {
    }

    /// <summary>Whether the settings are at fault, for example a port that is in use or a folder that is not empty, and not something that
    /// happened during the run.</summary>
    public bool IsRefusal { get; init; }

    /// <summary>Whether it is a refusal because PostgreSQL, Redis or Jaeger cannot be used.</summary>
    public bool IsAboutServices { get; init; }

    /// <summary>Whether the system killed a container at its memory limit.</summary>
    public bool IsOutOfMemory { get; init; }

    /// <summary>The files and folders of the run that the message names. They are kept, and all others are deleted.</summary>
    public IReadOnlyList<string> Evidence { get; init; } = [];

    /// <summary>Creates the exception with its message and cause.</summary>
    public LiveRunException(string message, Exception cause)
        : base(message, cause)
    {
    }
}
