using System.Text;
using System.Text.Unicode;

namespace Aurigraph.Units;

/// <summary>Reads files that a user named, up to a limit. Devices and pipes count as empty, because reading them may never end.</summary>
public static class InputFile
{
    /// <summary>The length of a regular file in bytes; 0 if there is no such file.</summary>
    public static long LengthOf(string path)
    {
        if (!File.Exists(path))
            return 0;
        // The length of a link is that of its text.
        return (File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path)) is FileInfo { Exists: true } file
            ? file.Length : 0;
    }

    /// <summary>Reads a file as text: UTF-8, UTF-16, UTF-32 with a byte-order mark, or else Windows-1252, as older Windows programs save
    /// it.</summary>
    /// <param name="path">Path of the file.</param>
    /// <param name="bytesMax">The longest valid file.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="FileTooLongException">The file is too long.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the file is denied.</exception>
    public static string ReadText(string path, long bytesMax) => Decode(ReadBytes(path, bytesMax));

    /// <summary>Reads a file as bytes.</summary>
    /// <param name="path">Path of the file.</param>
    /// <param name="bytesMax">The longest valid file.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="FileTooLongException">The file is too long.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the file is denied.</exception>
    public static byte[] ReadBytes(string path, long bytesMax) => IsEmpty(path, bytesMax) ? [] : File.ReadAllBytes(path);

    /// <summary>Decodes the bytes of a file as <see cref="ReadText"/> does.</summary>
    public static string Decode(byte[] bytes)
    {
        // Without a mark, the zero bytes of the first two characters show UTF-16. A mark overrides the choice.
        Encoding encoding = bytes switch
        {
            [not 0, 0, not 0, 0, ..] => Encoding.Unicode,
            [0, not 0, 0, not 0, ..] => Encoding.BigEndianUnicode,
            _ => Utf8.IsValid(bytes) ? Encoding.UTF8 : CodePagesEncodingProvider.Instance.GetEncoding(1252)!,
        };
        using var reader = new StreamReader(new MemoryStream(bytes), encoding, detectEncodingFromByteOrderMarks: true);
        return reader.ReadToEnd();
    }

    private static bool IsEmpty(string path, long bytesMax)
    {
        long length = LengthOf(path);
        return length <= bytesMax
            ? length == 0 && File.Exists(path) : throw new FileTooLongException(path, bytesMax);
    }
}
