namespace Aurigraph.Storage;

/// <summary>A store did not open, or has stopped, because the system failed or refused a request. What it acknowledged is on disk; other
/// writes get no answer.</summary>
/// <param name="place">The folder.</param>
/// <param name="what">What happened.</param>
/// <param name="cause">The exception behind it. The remedy follows from it.</param>
public sealed class StoreFailedException(string place, string what, Exception cause)
    : StorageException(place, what, Hindrances.RemedyFor(Hindrances.Of(cause)), cause)
{
    /// <summary>Whether the disk is full.</summary>
    public bool IsDiskFull { get; } = Hindrances.Of(cause) == Hindrance.FullDisk;

    /// <summary>The exception to report for one that a read has thrown.</summary>
    public static Exception OfRead(string place, Exception failure) =>
        IsCause(failure) ? new StoreFailedException(place, $"the store cannot read: {failure.Message}", failure) : failure;

    /// <summary>Whether an exception is one with which .NET reports a failed request to the file system.</summary>
    internal static bool IsCause(Exception failure) => failure is IOException or UnauthorizedAccessException;
}
