using System.Text;
using Aurigraph.Units;

namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Reads histories from files.</summary>
public static class HistoryFile
{
    /// <summary>Size limit of a file in bytes, enough for about a million operations.</summary>
    internal const long BytesMax = 128_000_000;

    private static readonly UTF8Encoding Strict = new(false, throwOnInvalidBytes: true);

    /// <summary>Reads a history. See <see cref="HistoryReader.Read"/>.</summary>
    public static HistoryReading Read(string file, ModelChoice choice)
    {
        if (Directory.Exists(file))
            return Faulty(null, "this is a directory; a file with a history was expected: name the files in it");
        byte[] bytes;
        try
        {
            if (InputFile.LengthOf(file) > BytesMax)
                return Faulty(null,
                    $"the file is longer than {BytesMax / 1_000_000} MB; cut the history into parts that start from an unset state");
            bytes = InputFile.ReadBytes(file, BytesMax);
        }
        catch (Exception problem) when (problem is FileNotFoundException or DirectoryNotFoundException)
        {
            return Faulty(null, "the file does not exist; a file with a history was expected: correct the name");
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or NotSupportedException or ArgumentException)
        {
            return Faulty(null, $"the file cannot be read ({problem.Message.TrimEnd('.')}); make it readable or name another");
        }
        try
        {
            return HistoryReader.Read(EncodingOf(bytes).GetString(bytes), choice);
        }
        catch (DecoderFallbackException)
        {
            return Faulty(
                new TextPlace(FirstUndecodableLine(bytes), 1),
                "the line is not UTF-8; a text in UTF-8 was expected: convert the file");
        }
    }

    // Windows PowerShell writes redirected output as UTF-16, with a byte-order mark.
    private static Encoding EncodingOf(byte[] bytes) => bytes switch
    {
        [0xFF, 0xFE, ..] => new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true),
        [0xFE, 0xFF, ..] => new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true),
        _ => Strict,
    };

    private static int FirstUndecodableLine(ReadOnlySpan<byte> bytes)
    {
        int line = 1;
        foreach (Range range in bytes.Split((byte)'\n'))
        {
            if (!System.Text.Unicode.Utf8.IsValid(bytes[range]))
                return line;
            line++;
        }
        return 0;
    }

    private static HistoryReading Faulty(TextPlace? place, string message) => new(null, [new HistoryError(place, message)], 1);
}
