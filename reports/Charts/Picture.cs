using SkiaSharp;

namespace Aurigraph.Reports.Charts;

/// <summary>A chart that is ready to be painted into a file, once.</summary>
/// <param name="Height">Height in pixels at scale 1.</param>
/// <param name="Paint">Paints it at a scale on a white canvas.</param>
internal sealed record Picture(int Height, Action<SKCanvas, int> Paint)
{
    /// <summary>Width in pixels at scale 1.</summary>
    public const int Width = 1_000;
}
