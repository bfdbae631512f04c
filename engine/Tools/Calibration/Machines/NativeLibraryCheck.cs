using System.Runtime.InteropServices;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Calibration.Machines;

/// <summary>Loads a native library that comes with the program.</summary>
/// <param name="Name">Its name for people.</param>
/// <param name="Use">What needs it.</param>
/// <param name="Files">The names by which the program loads it; one must work.</param>
internal sealed record NativeLibraryCheck(string Name, string Use, IReadOnlyList<string> Files)
{
    /// <summary>All such libraries.</summary>
    public static IReadOnlyList<NativeLibraryCheck> All { get; } =
    [
        new("RocksDB", "the state of live nodes", ["rocksdb", "rocksdb-musl"]),
        new("libsodium", "Ed25519 signatures", ["libsodium"]),
        new("BLAKE3", "hashing batches at full speed", ["blake3_dotnet"]),
        new("SQLite", "the history of runs", ["e_sqlite3"]),
        new("Skia", "pictures of charts", ["libSkiaSharp"]),
        new("HarfBuzz", "text in pictures of charts", ["libHarfBuzzSharp"]),
    ];

    /// <summary>Loads the library.</summary>
    public MachineFinding Run()
    {
        string? failure = null;
        foreach (string file in Files)
        {
            try
            {
                NativeLibrary.Load(file, typeof(NativeLibraryCheck).Assembly, searchPath: null);
                failure = null;
                break;
            }
            catch (Exception problem) when (problem is DllNotFoundException or BadImageFormatException)
            {
                failure ??= Cause(file, problem.Message);
            }
        }
        return new MachineFinding(Name, failure ?? "loads", failure is null,
            $"It is needed for {Use}. {SystemCalls.Current.LibrariesAdvice} If its own file is missing, install the program again.");
    }

    /// <summary>Picks the cause from the message of the runtime. On Unix that has a line for each path that was tried, and most of them
    /// only lack the file.</summary>
    internal static string Cause(string file, string message)
    {
        string[] lines = message.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return lines is [var only] ? only
            : lines.Skip(1).FirstOrDefault(line => !line.Contains("no such file", StringComparison.OrdinalIgnoreCase)
                || !line.Contains(file, StringComparison.Ordinal) || line.Contains("needed by", StringComparison.Ordinal))
                ?? $"the program has no file of {file} for {RuntimeInformation.RuntimeIdentifier}";
    }
}
