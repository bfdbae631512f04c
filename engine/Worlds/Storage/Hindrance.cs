namespace Aurigraph.Storage;

/// <summary>Why the system refused a request of a store. None of these harms stored data.</summary>
internal enum Hindrance
{
    /// <summary>Another cause, such as a failing disk.</summary>
    None,

    /// <summary>The disk is full, or the user's quota is.</summary>
    FullDisk,

    /// <summary>The process or the system has too many open files.</summary>
    OpenFiles,

    /// <summary>The user may not use the file.</summary>
    Denied,

    /// <summary>The file system is mounted read-only.</summary>
    ReadOnly,
}

/// <summary>Recognises a <see cref="Hindrance"/>, and knows its remedy.</summary>
internal static class Hindrances
{
    private const int WindowsDiskFull = 112;

    // Databases report no error number, and .NET none for some full disks. So each has the words of Linux and macOS, too.
    private static readonly (Hindrance Kind, int[] Numbers, string[] Words)[] Signs =
    [
        (Hindrance.FullDisk, [28, OperatingSystem.IsMacOS() ? 69 : 122], ["No space left", "disk was full", "uota exceeded"]),
        (Hindrance.OpenFiles, [23, 24], ["Too many open files"]),
        (Hindrance.Denied, [1, 13], ["Permission denied", "Operation not permitted"]),
        (Hindrance.ReadOnly, [30], ["Read-only file system"]),
    ];

    /// <summary>The hindrance behind an exception.</summary>
    public static Hindrance Of(Exception cause) => cause switch
    {
        UnauthorizedAccessException => Hindrance.Denied,
        IOException when OperatingSystem.IsWindows() && (cause.HResult & 0xFFFF) == WindowsDiskFull => Hindrance.FullDisk,
        IOException => Array.Find(Signs, sign =>
            sign.Numbers.Contains(cause.HResult) || sign.Words.Any(words => cause.Message.Contains(words, StringComparison.Ordinal))).Kind,
        _ => Hindrance.None,
    };

    /// <summary>What to do about a hindrance.</summary>
    public static string RemedyFor(Hindrance hindrance) => hindrance switch
    {
        Hindrance.FullDisk => "Free space on the disk and start the node again. Leave the data folder as it is: the node needs all of it",
        Hindrance.OpenFiles => "Raise the limit of open files (ulimit -n, or LimitNOFILE of systemd) and start again",
        Hindrance.Denied => "Run as the user who owns the data folder, or give this user the folder with all its files (chown -R, chmod)",
        Hindrance.ReadOnly => "Mount the disk for writing and start the node again. If the system made it read-only, check the disk first",
        _ => "Check the disk and start the node again",
    };
}
