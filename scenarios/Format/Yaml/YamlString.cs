using System.Text;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Yaml;

/// <summary>Writes any text as one value of YAML.</summary>
public static class YamlString
{
    /// <summary>The text in double quotes, on one line. It reads back unchanged.</summary>
    public static string Quoted(string text)
    {
        StringBuilder quoted = new("\"");
        foreach (char c in text)
        {
            quoted.Append(c switch
            {
                '"' => "\\\"",
                '\\' => "\\\\",
                '\n' => "\\n",
                '\t' => "\\t",
                _ when c is '\u00a0' or '\ufeff' || PrintableText.IsUnprintable(c) => $"\\u{(int)c:x4}",
                _ => c.ToString(),
            });
        }
        return quoted.Append('"').ToString();
    }
}
