namespace Aurigraph.Reports.Text;

/// <summary>Removes control characters from a line, so that text from files cannot control the terminal.</summary>
public static class PrintableText
{
    /// <summary>Replaces each control character by a space.</summary>
    public static string Of(string text)
    {
        foreach (char character in text)
        {
            if (char.IsControl(character))
                return string.Concat(text.Select(c => char.IsControl(c) ? ' ' : c));
        }
        return text;
    }
}
