using System.Globalization;

namespace Aurigraph.Testbed.Budgets;

/// <summary>Reads and writes the files of control groups. A file holds one value, or lines of a name and a number.</summary>
internal static class GroupFile
{
    /// <summary>File that lists the processes of a group.</summary>
    public const string Processes = "cgroup.procs";

    /// <summary>File that lists the controllers which a group can enable. It exists only in version 2.</summary>
    public const string Controllers = "cgroup.controllers";

    public static void Write(string folder, string file, string value) => File.WriteAllText(Path.Combine(folder, file), value);

    public static void Write(string folder, string file, long value) => Write(folder, file, value.ToString(CultureInfo.InvariantCulture));

    /// <summary>Reads the number of a name; null if the file or the name does not exist.</summary>
    public static long? Counted(string folder, string file, string word)
    {
        string path = Path.Combine(folder, file);
        string? line = File.Exists(path)
            ? File.ReadLines(path).FirstOrDefault(l => l.StartsWith(word + " ", StringComparison.Ordinal))
            : null;
        return line is null ? null : long.Parse(line.AsSpan(word.Length + 1), CultureInfo.InvariantCulture);
    }
}
