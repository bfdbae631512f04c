namespace Aurigraph.Storage;

/// <summary>A store cannot do its work. Says where, what happened and what to do.</summary>
public class StorageException : Exception
{
    /// <summary>Creates the exception; its message is made up of the place, what happened and the remedy.</summary>
    /// <param name="place">A file or folder, with an offset if there is one.</param>
    /// <param name="what">What happened, and what was expected.</param>
    /// <param name="remedy">What to do.</param>
    /// <param name="cause">The exception behind it; null if there is none.</param>
    public StorageException(string place, string what, string remedy, Exception? cause = null)
        : base($"{place}: {what.TrimEnd('.')}. {remedy}.", cause) => (Location, What, Remedy) = (place, what, remedy);

    /// <summary>A file or folder, with an offset if there is one.</summary>
    public string Location { get; }

    /// <summary>What happened, and what was expected.</summary>
    public string What { get; }

    /// <summary>What to do.</summary>
    public string Remedy { get; }
}
