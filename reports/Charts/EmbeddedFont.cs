using ScottPlot;
using SkiaSharp;

namespace Aurigraph.Reports.Charts;

/// <summary>Provides the bundled typeface (Inter, SIL Open Font License, see Fonts/LICENSE-Inter.txt), so that charts look the same on
/// every machine. Without it, charts have no text on machines without fonts.</summary>
internal sealed class EmbeddedFont : IFontResolver
{
    /// <summary>Name of the font family.</summary>
    public const string Family = "Inter";

    private static readonly Lazy<EmbeddedFont> Registered = new(Register);
    private readonly SKTypeface _regular = Load("Inter-Regular.ttf");
    private readonly SKTypeface _semiBold = Load("Inter-SemiBold.ttf");

    /// <summary>Registers the typeface with the chart library and makes it the default, once per process. Must be called before the first
    /// plot is created.</summary>
    public static void EnsureRegistered() => _ = Registered.Value;

    /// <summary>The typeface for text that is painted without the chart library.</summary>
    public static SKTypeface Typeface(bool bold) => bold ? Registered.Value._semiBold : Registered.Value._regular;

    /// <inheritdoc/>
    public SKTypeface? CreateTypeface(string fontName, FontWeight weight, FontSlant slant, FontSpacing spacing) =>
        fontName == Family ? weight >= FontWeight.SemiBold ? _semiBold : _regular : null;

    /// <inheritdoc/>
    public SKTypeface? CreateTypeface(string fontName, bool bold, bool italic) => fontName == Family ? bold ? _semiBold : _regular : null;

    private static EmbeddedFont Register()
    {
        EmbeddedFont font = new();
        Fonts.FontResolvers.Insert(0, font);
        Fonts.Default = Family;
        Fonts.Sans = Family;
        return font;
    }

    private static SKTypeface Load(string name)
    {
        using Stream stream = typeof(EmbeddedFont).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"The assembly lacks its font {name}.");
        using var data = SKData.Create(stream);
        return SKTypeface.FromData(data) ?? throw new InvalidOperationException($"The embedded font {name} cannot be read.");
    }
}
