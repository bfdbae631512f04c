namespace Aurigraph.Units;

/// <summary>Keeps users' text on its line, so that it cannot control a terminal, or break out of a comment or a cell of a generated
/// file.</summary>
public static class PrintableText
{
    /// <summary>Replaces each character that <see cref="IsUnprintable"/> by a space.</summary>
    public static string Of(string text)
    {
        foreach (char character in text)
        {
            if (IsUnprintable(character))
                return string.Concat(text.Select(c => IsUnprintable(c) ? ' ' : c));
        }
        return text;
    }

    /// <summary>Whether a character is a control character, ends a line in YAML, turns the direction of writing, or is one that YAML
    /// forbids.</summary>
    public static bool IsUnprintable(char character) =>
        char.IsControl(character) || character is (>= '\u2028' and <= '\u202e') or (>= '\u2066' and <= '\u2069') or >= '\ufffe';

    /// <summary>Replaces the middle of a long text by three dots. The end stays, because a message has its remedy there.</summary>
    /// <param name="text">The text.</param>
    /// <param name="lengthMax">Most characters of the result; at least 5.</param>
    public static string Short(string text, int lengthMax)
    {
        if (text.Length <= lengthMax)
            return text;
        int kept = (lengthMax - 3) / 2;
        int head = char.IsHighSurrogate(text[kept - 1]) ? kept - 1 : kept;
        int tail = char.IsLowSurrogate(text[^kept]) ? kept - 1 : kept;
        return $"{text[..head]}...{text[^tail..]}";
    }
}
