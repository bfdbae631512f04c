using System.Globalization;
using System.Text;
using Aurigraph.Units;

namespace Aurigraph.Storage.Folders;

/// <summary>The checksum of an identity file. It is the first line, so that a file which has lost its end still has it.</summary>
internal static class IdentityChecksum
{
    /// <summary>The name of its line.</summary>
    public const string Name = "checksum";

    /// <summary>A wrong value in these lines is refused by its name, which says more than a wrong checksum.</summary>
    private static readonly string[] Uncovered = [$"{Name}: ", "format: ", "cluster: ", "node: ", "last-seen: "];

    /// <summary>Puts the checksum before the text of an identity.</summary>
    public static string AddTo(string text) => $"{Name}: {Of(text)}\n{text}";

    /// <summary>Computes the checksum of a text, which may have one already.</summary>
    public static string Of(string text)
    {
        IEnumerable<string> covered = text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(line => !Uncovered.Any(start => line.StartsWith(start, StringComparison.Ordinal)));
        return Crc32C.Of(Encoding.UTF8.GetBytes(string.Join('\n', covered))).ToString("x8", CultureInfo.InvariantCulture);
    }
}
