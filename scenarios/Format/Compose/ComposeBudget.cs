using System.Text;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Compose;

/// <summary>The limits of a Compose project, and how much of them one reading has used.</summary>
internal sealed class ComposeBudget
{
    public const int FileBytesMax = 1_000_000;
    public const int ProjectBytesMax = 2_000_000;
    public const int FilesMax = 2_000;

    /// <summary>Deepest nesting of lists and groups, of variables, of <c>extends</c> and of <c>include</c>.</summary>
    public const int DepthMax = 32;

    /// <summary>Most values after aliases, variables and <c>extends</c> are expanded. Long text counts as several.</summary>
    public const int ValuesMax = 1_000_000;

    public const int ServicesMax = 2_000;
    public const int ReplicasMax = 1_000;
    public const int ContainersMax = 10_000;

    private long _bytes;
    private long _values;
    private int _files;

    /// <summary>How many values a text counts as.</summary>
    public static int SizeOf(string text) => 1 + (text.Length / 16);

    /// <summary>Counts values.</summary>
    /// <exception cref="ComposeException">There are too many.</exception>
    public void Spend(long values, ComposePlace at)
    {
        if ((_values += values) > ValuesMax)
            throw at.Error("", $"aliases, variables and `extends` expand to more than the limit of {ValuesMax:N0} values; use fewer");
    }

    /// <summary>Reads a file in UTF-8, UTF-16 or UTF-32. Its lines end with line feeds.</summary>
    /// <exception cref="ComposeException">It cannot be read, or exceeds a limit.</exception>
    public string Read(ComposePlace file)
    {
        const string Remedy = "keep only the services of the ledger";
        try
        {
            long length = InputFile.LengthOf(file.File);
            if (length > FileBytesMax)
                throw file.Error("", $"the file has {length:N0} bytes, and the limit is 1 MB; {Remedy}");
            if ((_bytes += length) > ProjectBytesMax)
                throw file.Error("", $"with this file, the project exceeds the limit of 2 MB in all; {Remedy}");
            if (++_files > FilesMax)
                throw file.Error("", $"with this file, the project exceeds the limit of {FilesMax:N0} files; {Remedy}");
            byte[] bytes = InputFile.ReadBytes(file.File, FileBytesMax);
            Encoding withoutMark = bytes switch
            {
                [not 0, 0, ..] => Encoding.Unicode,
                [0, not 0, ..] => Encoding.BigEndianUnicode,
                _ => Encoding.UTF8,
            };
            using StreamReader reader = new(new MemoryStream(bytes), withoutMark, detectEncodingFromByteOrderMarks: true);
            return reader.ReadToEnd().Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            throw file.Error("", $"the file cannot be read: {problem.Message}");
        }
    }
}
