namespace Aurigraph.Storage.States;

/// <summary>Turns error messages of RocksDB and LevelDB into exceptions.</summary>
internal static class DatabaseFailure
{
    /// <summary>The exception for a message: <see cref="StoreFailedException"/> for a <see cref="Hindrance"/>,
    /// <see cref="CorruptStoreException"/> if data is damaged, else a plain <see cref="StorageException"/>.</summary>
    /// <param name="folder">The folder of the database.</param>
    /// <param name="doing">What failed, as a verb.</param>
    /// <param name="message">The message of the library.</param>
    public static StorageException Of(string folder, string doing, string message)
    {
        var cause = new IOException(message);
        // This comes first, because RocksDB reports a refused table file under "Corruption", too.
        if (Hindrances.Of(cause) != Hindrance.None)
            return new StoreFailedException(folder, $"cannot {doing} the state store: {message}", cause);
        // The wording varies, but any other error that names a table file means that the file is missing, truncated or overwritten.
        bool isDamage = message.StartsWith("Corruption", StringComparison.Ordinal) || message.Contains(".sst", StringComparison.Ordinal)
            || message.Contains(".ldb", StringComparison.Ordinal);
        return isDamage
            ? new CorruptStoreException(folder, 0, $"the state store is damaged: {message}", cause)
            : new StorageException(folder, $"cannot {doing} the state store: {message}", "Check the folder and the disk", cause);
    }
}
