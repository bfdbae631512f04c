using System.Globalization;
using System.Text;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>The last entry that an archive has deleted for its retention. It is durable before any segment goes, so what is missing up to
/// here is never taken for a gap, and what is missing after it always is.</summary>
/// <param name="Index">The index of the entry, or a later one before the first entry that stays.</param>
/// <param name="Hash">The ledger's hash after it; null if it had no link.</param>
internal sealed record ArchiveStart(long Index, ulong? Hash)
{
    private const string FileName = "start";
    private const string Format = "archive-start/1";

    /// <summary>Reads the start of the archive in a folder; null if it has deleted nothing.</summary>
    /// <exception cref="StorageException">The file is damaged, or of a later release.</exception>
    public static ArchiveStart? Read(StorePath folder)
    {
        StorePath path = folder.Child(FileName);
        if (!path.IsFile)
            return null;
        string text = Encoding.UTF8.GetString(path.ReadBytes());
        if (text.Split(' ') is [Format, var index, var hash, _] && long.TryParse(index, CultureInfo.InvariantCulture, out long last))
        {
            var start = new ArchiveStart(last, ulong.TryParse(hash, CultureInfo.InvariantCulture, out ulong after) ? after : null);
            if (start.Text() == text)
                return start;
        }
        throw new StorageException(path, "the file that says where the archive begins is damaged, or of a later release",
            "Delete this file. The entries that the retention has deleted then count as a gap");
    }

    /// <summary>Writes it durably.</summary>
    public void Write(StorePath folder) => Durable.Replace(folder.Child(FileName), Encoding.ASCII.GetBytes(Text()));

    private string Text()
    {
        string fields = FormattableString.Invariant($"{Format} {Index} {Hash}");
        return FormattableString.Invariant($"{fields} {Crc32C.Of(Encoding.ASCII.GetBytes(fields)):x8}\n");
    }
}
