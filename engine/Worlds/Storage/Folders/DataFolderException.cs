namespace Aurigraph.Storage.Folders;

/// <summary>A data folder cannot be used. Nothing in it was changed.</summary>
/// <param name="error">The reason.</param>
/// <param name="place">The folder, or a file in it.</param>
/// <param name="what">What was found and what was expected.</param>
/// <param name="remedy">What to do.</param>
/// <param name="cause">The exception behind it; null if there is none.</param>
public sealed class DataFolderException(FolderError error, string place, string what, string remedy, Exception? cause = null)
    : StorageException(place, what, remedy, cause)
{
    /// <summary>The reason.</summary>
    public FolderError Error { get; } = error;
}
