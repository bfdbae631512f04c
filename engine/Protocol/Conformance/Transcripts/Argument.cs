namespace Aurigraph.Conformance.Transcripts;

/// <summary>An argument of a directive: <c>key</c>, <c>key=value</c> or <c>key=(value, value)</c>.</summary>
/// <param name="Key">The text before the equals sign, or the whole argument.</param>
/// <param name="Values">The values after the equals sign; empty if there is none.</param>
public sealed record Argument(string Key, IReadOnlyList<string> Values)
{
    /// <inheritdoc/>
    public override string ToString() => Values.Count switch
    {
        0 => Key,
        1 => $"{Key}={Values[0]}",
        _ => $"{Key}=({string.Join(',', Values)})",
    };
}
