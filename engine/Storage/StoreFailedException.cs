namespace Aurigraph.Storage;

/// <summary>A store has stopped because it could not write. What it acknowledged is on disk; other writes get no answer.</summary>
/// <param name="place">The folder.</param>
/// <param name="what">What happened.</param>
/// <param name="cause">The exception behind it.</param>
public sealed class StoreFailedException(string place, string what, Exception cause) : StorageException(
    place, what, IsFull(cause) ? "Free space on the disk and start the node again" : "Check the disk and start the node again", cause)
{
    private const int NoSpace = 28;
    private const int WindowsDiskFull = 112;

    /// <summary>Whether the disk is full.</summary>
    public bool IsDiskFull { get; } = IsFull(cause);

    private static int OverQuota => OperatingSystem.IsMacOS() ? 69 : 122;

    private static bool IsFull(Exception cause) => cause is IOException && (MeansFullDisk(cause.HResult) || NamesFullDisk(cause.Message));

    private static bool MeansFullDisk(int code) =>
        OperatingSystem.IsWindows() ? (code & 0xFFFF) == WindowsDiskFull : code == NoSpace || code == OverQuota;

    /// <summary>Looks for the words of .NET and RocksDB, which report some cases of a full disk without an error code.</summary>
    private static bool NamesFullDisk(string message) =>
        message.Contains("No space left", StringComparison.Ordinal) || message.Contains("disk was full", StringComparison.Ordinal);
}
