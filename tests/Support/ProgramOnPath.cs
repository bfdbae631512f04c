namespace Aurigraph.Tests.Support;

/// <summary>Finds installed programs.</summary>
internal static class ProgramOnPath
{
    private const string PostgresOnDebian = "/usr/lib/postgresql";

    /// <summary>The path of Chromium or Chrome; null when neither is on PATH.</summary>
    public static string? Chromium => Find("chromium", "chromium-browser", "google-chrome");

    /// <summary>The folder of the server programs of PostgreSQL, which Debian keeps off PATH; null when they are not installed.</summary>
    public static string? PostgresFolder => Path.GetDirectoryName(Find("initdb") ?? NewestInitdbOnDebian());

    /// <summary>The path of the first program on PATH that has one of the names; null when there is none.</summary>
    public static string? Find(params string[] names) => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
        .SelectMany(folder => names.Select(name => Path.Combine(folder, name)))
        .FirstOrDefault(File.Exists);

    private static string? NewestInitdbOnDebian() => Directory.Exists(PostgresOnDebian)
        ? Directory.GetFiles(PostgresOnDebian, "initdb", SearchOption.AllDirectories).Max(StringComparer.Ordinal) : null;
}
