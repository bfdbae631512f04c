using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Aurigraph.Units;

/// <summary>Writes JSON documents for people and tools.</summary>
public static class JsonText
{
    // The relaxed encoder keeps ">=" and "<" readable. Pages must escape the text before they embed it.
    private static readonly JsonSerializerOptions Options = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Returns the document as indented text that ends with a line feed.</summary>
    public static string Of(JsonNode document) => document.ToJsonString(Options) + "\n";
}
