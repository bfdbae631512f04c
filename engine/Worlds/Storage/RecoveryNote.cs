namespace Aurigraph.Storage;

/// <summary>Something that was found and repaired when a store was opened, for the operator.</summary>
/// <param name="File">The file.</param>
/// <param name="Offset">Offset in the file, bytes.</param>
/// <param name="What">What was found and what was done.</param>
public sealed record RecoveryNote(string File, long Offset, string What)
{
    /// <inheritdoc/>
    public override string ToString() => $"{File}:{Offset}: {What}";
}
