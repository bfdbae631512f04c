using Aurigraph.Experiment;
using Aurigraph.Live.Services;

namespace Aurigraph.Live.Export;

/// <summary>The export needs a database in UTF8, because a client may name a key with any character. An export that has begun in another
/// encoding goes on while it can: the archive may no longer have the entries from which to fill a new database.</summary>
internal static class DatabaseEncoding
{
    private const string Needed = "UTF8";

    /// <summary>PostgreSQL converts nothing for this encoding, so it stores every key.</summary>
    private const string Unconverted = "SQL_ASCII";

    /// <summary>Makes sure that a database has the encoding for a new export.</summary>
    /// <exception cref="ServiceException">It has another.</exception>
    public static void Require(string encoding, PostgresSettings settings)
    {
        if (encoding == Needed)
            return;
        throw new ServiceException(Service.Of(settings).Says($"has the database {settings.Database} in the encoding {encoding}, but the "
            + $"export needs {Needed}; create one with `{CreateCommand(settings)}`, and name it as `live.postgres.database`"));
    }

    /// <summary>Says that a key can stop an export that has begun, with the remedy; null if the encoding stores every key.</summary>
    public static string? RiskOf(string encoding, PostgresSettings settings) => encoding is Needed or Unconverted ? null
        : Service.Of(settings).Says($"has the database {settings.Database} in the encoding {encoding}, so any client can stop the export "
            + $"with a key that this encoding lacks; {HowToMove(settings)}");

    /// <summary>How to take the rows of an export to a database in UTF8, as a remedy.</summary>
    public static string HowToMove(PostgresSettings settings) => $"move its rows to a database in {Needed} with "
        + $"`{CreateCommand(settings)}` and `pg_dump {settings.Database} | psql NAME`, and name that as `live.postgres.database`";

    private static string CreateCommand(PostgresSettings settings) =>
        $"createdb --encoding={Needed} --locale=C --template=template0 --owner={settings.User} NAME";
}
