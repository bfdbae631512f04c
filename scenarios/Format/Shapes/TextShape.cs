using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>Shape of free text, or of text that matches a pattern.</summary>
internal sealed class TextShape : Shape<string>
{
    private readonly string _expected;
    private readonly string _term;
    private readonly string? _pattern;
    private readonly int _maxLength;
    private readonly Predicate<string>? _isValid;

    // The pattern is for the JSON Schema. Texts are checked by hand, because building regular expressions would slow every start.
    private TextShape(string expected, string term, string? pattern, int maxLength, Predicate<string>? isValid = null)
    {
        (_expected, _term, _maxLength, _isValid) = (expected, term, maxLength, isValid);
        _pattern = pattern;
    }

    /// <summary>Free text.</summary>
    public static TextShape Free { get; } = new("text", "text", null, 10_000);

    /// <summary>Text that says something.</summary>
    public static TextShape Words { get; } = new("text", "text", @"\S", 10_000, text => !string.IsNullOrWhiteSpace(text));

    /// <summary>A name that is also a valid folder name.</summary>
    public static TextShape Name { get; } = new("a name of lower-case letters, digits and hyphens such as `option-b-lan`", "name",
        "^[a-z0-9-]+$", 100, IsName);

    /// <summary>A region of containers.</summary>
    public static TextShape Region { get; } = new("a region such as `eu-central`", "name", "^[a-z0-9-]+$", 100, IsName);

    /// <summary>A path to a file.</summary>
    public static TextShape File { get; } = new("the path of a file such as `samples.csv`", "path", "^[^\\u0000-\\u001f]+$", 1_000,
        text => text.Length > 0 && text.All(c => c >= ' '));

    /// <summary>An absolute folder of another machine. It needs no quoting in a script, a unit file or a mount of Docker.</summary>
    public static TextShape Folder { get; } = new(
        "an absolute folder such as `/mnt/data`, whose names have only letters, digits, `_`, `-` and `.` and begin with no `-` or `.`",
        "folder", "^(/[A-Za-z0-9_][A-Za-z0-9_.-]*)+$", 200, IsFolder);

    /// <summary>A node, a container, a host, a region, or <c>leader</c>, which is resolved when the fault fires.</summary>
    public static TextShape Target { get; } = new(
        "a node such as `validator-3`, a container such as `validator-container-1`, a host, a region, `leader` or `follower`",
        "target", "^[a-z0-9-]+$", 100, IsName);

    /// <summary>A region or a node.</summary>
    public static TextShape Place { get; } = new("a region such as `eu-central` or a node such as `validator-3`", "region or node",
        "^[a-z0-9-]+$", 100, IsName);

    /// <summary>A node.</summary>
    public static TextShape Node { get; } = new("a node such as `validator-3`", "node", "^[a-z0-9-]+$", 100, IsName);

    /// <summary>An address to listen on.</summary>
    public static TextShape Listen { get; } = new("an address of this machine such as `127.0.0.1` or `0.0.0.0`", "address",
        "^[0-9A-Fa-f.:]+$", 45, text => text.All(c => char.IsAsciiHexDigit(c) || c is '.' or ':')
            && IPAddress.TryParse(text, out _) && (text.Contains(':') || text.Count(c => c == '.') == 3));

    /// <summary>The address of one machine, without a port.</summary>
    public static TextShape Machine { get; } = new(
        "the IPv4 address of one machine such as `10.0.0.4`, or a DNS name such as `node-1.example.org`", "address",
        "^[A-Za-z0-9.-]+$", 253, IsMachine);

    /// <summary>Host and port of a node.</summary>
    public static TextShape Endpoint { get; } = new("a host with its port such as `10.0.0.4:7600`", "host:port",
        "^[A-Za-z0-9.\\-\\[\\]:]+:[0-9]{1,5}$", 300, IsEndpoint);

    /// <summary>A comparison of a metric with a value.</summary>
    public static TextShape Threshold { get; } = new("a comparison such as `finality.p95 < 200ms`", "METRIC OP VALUE", null, 500);

    /// <summary>A date.</summary>
    public static TextShape Date { get; } = new("a date such as `2026-11-30`", "date", "^[0-9]{4}-[0-9]{2}-[0-9]{2}$", 10,
        text => text.All(c => char.IsAsciiDigit(c) || c == '-')
            && DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out _));

    /// <inheritdoc/>
    public override string Expected => _expected;

    /// <inheritdoc/>
    public override string Term => _term;

    /// <summary>Exactly one valid text.</summary>
    public static TextShape Exactly(string text) =>
        new($"`{text}`", $"`{text}`", "^" + Regex.Escape(text) + "$", 100, read => read == text);

    /// <inheritdoc/>
    public override bool TryRead(SourceNode node, string path, ReadContext context, [MaybeNull] out string value)
    {
        value = null;
        if (node is not ScalarNode scalar || scalar.IsNull)
            return Refuse(node, path, context);
        if (scalar.Text.Length > _maxLength)
        {
            context.Errors.Add(node, path, $"the text has {scalar.Text.Length} characters; at most {_maxLength} are allowed");
            return false;
        }
        if (_isValid?.Invoke(scalar.Text) == false)
        {
            string near = this == Name ? Repaired(scalar.Text) : "";
            context.Errors.Add(node, path,
                $"{node.Kind} was found where {Expected} was expected" + (near.Length > 0 ? $"; did you mean `{near}`?" : ""));
            return false;
        }
        value = scalar.Text;
        return true;
    }

    /// <summary>Whether a text is a valid name.</summary>
    public static bool IsName(string text) =>
        text.Length is > 0 and <= 100 && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-');

    /// <inheritdoc/>
    public override OutputNode Write(string value) => new OutputScalar(value, true);

    /// <inheritdoc/>
    public override JsonObject Schema()
    {
        JsonObject schema = new() { ["type"] = "string" };
        if (_pattern is not null)
            schema["pattern"] = _pattern;
        return schema;
    }

    private static bool IsFolder(string text) => text.StartsWith('/') && text[1..].Split('/').All(name =>
        name is [not ('.' or '-'), ..] && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '.' or '-'));

    private static bool IsEndpoint(string text)
    {
        int colon = text.LastIndexOf(':');
        (string host, string port) = (text[..Math.Max(0, colon)], text[(colon + 1)..]);
        return port.Length is >= 1 and <= 5 && port.All(char.IsAsciiDigit)
            && host.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '[' or ']' or ':')
            && (host.Any(char.IsAsciiLetter) || IPAddress.TryParse(host, out _));
    }

    /// <summary>Resolvers read `10.4`, `010.0.0.4` and `0x7f` as addresses too, so only the usual notation passes. Addresses from 224
    /// on, and those that begin with 0, name no single machine.</summary>
    private static bool IsMachine(string text)
    {
        if (!text.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-'))
            return false;
        if (IPAddress.TryParse(text, out IPAddress? address))
            return address.ToString() == text && address.GetAddressBytes()[0] is > 0 and < 224;
        string[] labels = text.Split('.');
        return labels.All(l => l.Length is > 0 and <= 63 && l[0] != '-' && l[^1] != '-') && !labels[^1].All(char.IsAsciiDigit);
    }

    /// <summary>Turns a text into a similar valid name; empty if that is impossible.</summary>
    private static string Repaired(string text)
    {
        string name = new([.. text.ToLowerInvariant().Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-')]);
        return IsName(name) ? name.Trim('-') : "";
    }
}
