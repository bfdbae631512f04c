using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Aurigraph.Reports.Page;
using SkiaSharp;

namespace Aurigraph.Reports.Charts;

/// <summary>How a shape of a drawing looks by the style sheets of the pages, in the light theme. Selectors of tags, classes and
/// descendants count; all others, and rules for some media only, do not.</summary>
internal sealed partial class ShapeStyle
{
    // The weakest rule comes first: by the number of classes, then of tags, then by position.
    private static readonly (Part[] Selector, string Declarations)[] Rules =
    [
        .. Rule().Matches(Ignored().Replace(PageFrame.Resource("page.css") + PageFrame.Resource("capacity.css"), ""))
            .SelectMany(r => r.Groups["selectors"].Value.Split(',').Select(s => (Parts: s.Trim().Split(' '), r.Groups["body"].Value)))
            .OrderBy(r => r.Parts.Sum(p => p.Count(c => c == '.'))).ThenBy(r => r.Parts.Count(p => !p.StartsWith('.')))
            .Select(r => (Array.ConvertAll(r.Parts, Part.Parse), r.Value)),
    ];

    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);

    public ShapeStyle(XElement shape)
    {
        foreach (XElement element in shape.AncestorsAndSelf().Reverse())
        {
            foreach ((_, string declarations) in Rules.Where(r => Selects(r.Selector, element)))
            {
                foreach (string[] pair in declarations.Split(';').Select(d => d.Split(':', 2)).Where(p => p.Length == 2))
                    _values[pair[0].Trim()] = pair[1].Trim();
            }
        }
    }

    /// <summary>The value of a property; null if no rule sets it.</summary>
    public string? this[string property] => _values.GetValueOrDefault(property);

    /// <summary>A length in pixels, or a plain number.</summary>
    public float Number(string property, float otherwise) =>
        this[property] is { } value ? float.Parse(value.TrimEnd('p', 'x'), CultureInfo.InvariantCulture) : otherwise;

    /// <summary>A colour; transparent if there is none.</summary>
    public SKColor Color(string property)
    {
        string? value = this[property];
        // In var(--a, var(--b)), the first variable that is set counts.
        while (value is ['v', ..])
            value = value.Split('(', ',', ')').Select(name => this[name]).First(v => v is not null);
        if (value is null or "none")
            return SKColors.Transparent;
        // CSS has the opacity last, Skia first.
        var color = SKColor.Parse(value.Length == 9 ? value[7..] + value[1..7] : value);
        return color.WithAlpha((byte)(color.Alpha * Number("opacity", 1)));
    }

    private static bool Selects(Part[] selector, XElement element) =>
        selector[^1].Matches(element) && selector.SkipLast(1).All(part => element.Ancestors().Any(part.Matches));

    [GeneratedRegex(@"/\*.*?\*/|@media[^{]*\{([^{}]*\{[^{}]*\})*\s*\}", RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Ignored();

    [GeneratedRegex(@"(?<selectors>[^{}]+)\{(?<body>[^{}]*)\}", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Rule();

    /// <summary>What a selector demands of one element. An empty tag stands for any.</summary>
    private sealed record Part(string Tag, string[] Classes)
    {
        public static Part Parse(string text)
        {
            string[] names = text.Split('.');
            return new Part(names[0], names[1..]);
        }

        public bool Matches(XElement element)
        {
            bool hasTag = Tag == ":root" ? element.Parent is null : Tag.Length == 0 || Tag == element.Name.LocalName;
            return hasTag && HasClasses((string?)element.Attribute("class") ?? "");
        }

        // A picture has thousands of shapes, and few rules match one. Looking for a substring first usually saves the split.
        private bool HasClasses(string written) => Classes.Length == 0
            || (written.Contains(Classes[0], StringComparison.Ordinal) && Classes.All(written.Split(' ').Contains));
    }
}
