namespace Aurigraph.Capacity.Hardware;

/// <summary>A scenario key whose value is not known exactly for a bought item. Values are as a scenario states them.</summary>
/// <param name="Path">The key, in the syntax of <c>--set</c>.</param>
/// <param name="Subject">The figure and the item, in words.</param>
/// <param name="Value">What a run uses.</param>
/// <param name="Low">The low end.</param>
/// <param name="High">The high end.</param>
/// <param name="IsGuess">Whether the list lacks it; otherwise the list has this range.</param>
public sealed record RangedKey(string Path, string Subject, string Value, string Low, string High, bool IsGuess)
{
    /// <summary>The figure alone, in words.</summary>
    public string Figure { get; init; } = Subject;

    /// <summary>The item that has the figure.</summary>
    public string Item { get; init; } = "";

    /// <summary>The argument of <c>--set</c>.</summary>
    public string Setting => $"{Path}={{value: {Value}, range: [{Low}, {High}], source: {(IsGuess ? "guess" : "the list")}}}";

    /// <summary>The key of a figure; none if the figure is exact.</summary>
    internal static IEnumerable<RangedKey> Of(string path, string name, string item, Rated figure, Func<double, string> text) =>
        text(figure.Low) == text(figure.High) ? []
        :
        [
            new RangedKey(path, $"{name} of {item}", text(figure.Value), text(figure.Low), text(figure.High), figure.IsGuess)
            {
                Figure = name,
                Item = item,
            },
        ];
}
