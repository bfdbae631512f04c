using System.Buffers;
using System.Buffers.Text;
using System.Text;

namespace Aurigraph.Live.Endpoints.Replies;

/// <summary>Bytes of a <see cref="LongReply"/>, with the encoding in which they are sent.</summary>
/// <param name="Bytes">The bytes before their encoding.</param>
/// <param name="Length">Their number after it.</param>
/// <param name="Encode">Encodes as many of them as fit.</param>
internal sealed record ReplyPart(ReadOnlyMemory<byte> Bytes, long Length, ReplyPart.Encoder Encode)
{
    /// <summary>The length of <c>\uXXXX</c>, which stands for one unit of UTF-16.</summary>
    private const int EscapeBytes = 6;

    /// <summary>The length of each ASCII character in a JSON string.</summary>
    private static readonly int[] AsciiBytes =
        [.. Enumerable.Range(0, 128).Select(code => JsonReply.Escaping.Encode(((char)code).ToString()).Length)];

    /// <summary>Encodes the start of some bytes, and tells how many it has read and written.</summary>
    internal delegate OperationStatus Encoder(ReadOnlySpan<byte> source, Span<byte> target, out int read, out int written);

    /// <summary>Bytes that are sent as they are.</summary>
    public static ReplyPart Plain(ReadOnlyMemory<byte> bytes) => new(bytes, bytes.Length, Copy);

    /// <summary>Text that is sent as it is, in UTF-8.</summary>
    public static ReplyPart Plain(string text) => Plain(Encoding.UTF8.GetBytes(text));

    /// <summary>Bytes that are sent in Base64.</summary>
    public static ReplyPart InBase64(ReadOnlyMemory<byte> bytes) => new(bytes, Base64.GetMaxEncodedToUtf8Length(bytes.Length), ToBase64);

    /// <summary>Valid UTF-8 that is sent as the content of a JSON string.</summary>
    public static ReplyPart Escaped(ReadOnlyMemory<byte> text) => new(text, EscapedLength(text.Span), Escape);

    private static OperationStatus Copy(ReadOnlySpan<byte> source, Span<byte> target, out int read, out int written)
    {
        read = written = Math.Min(source.Length, target.Length);
        source[..read].CopyTo(target);
        return read == source.Length ? OperationStatus.Done : OperationStatus.DestinationTooSmall;
    }

    private static OperationStatus ToBase64(ReadOnlySpan<byte> source, Span<byte> target, out int read, out int written) =>
        Base64.EncodeToUtf8(source, target, out read, out written);

    private static OperationStatus Escape(ReadOnlySpan<byte> source, Span<byte> target, out int read, out int written) =>
        JsonReply.Escaping.EncodeUtf8(source, target, out read, out written);

    /// <summary>Counts without encoding. A client that asks and never reads must not cost the node that work.</summary>
    private static long EscapedLength(ReadOnlySpan<byte> text)
    {
        int[] ascii = AsciiBytes;
        long length = 0;
        for (int at = 0; at < text.Length;)
        {
            if (text[at] < ascii.Length)
            {
                length += ascii[text[at++]];
                continue;
            }
            Rune.DecodeFromUtf8(text[at..], out Rune character, out int bytes);
            length += JsonReply.Escaping.WillEncode(character.Value) ? EscapeBytes * character.Utf16SequenceLength : bytes;
            at += bytes;
        }
        return length;
    }
}
