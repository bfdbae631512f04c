using System.Net.Security;
using System.Security.Authentication;
using Aurigraph.Experiment;
using Aurigraph.Live.Services;
using Npgsql;

namespace Aurigraph.Live.Export;

/// <summary>Connects to the database of <c>live.postgres</c>, and explains what it refuses.</summary>
internal static class PostgresLogin
{
    /// <summary>Opens a connection, with TLS if the settings demand it or the server offers it.</summary>
    /// <exception cref="ServiceException">The server refuses.</exception>
    /// <exception cref="NpgsqlException">The server does not answer.</exception>
    public static async Task<NpgsqlConnection> OpenAsync(PostgresSettings settings, string? password, CancellationToken stop)
    {
        bool verifies = settings.Tls is true;
        SslClientAuthenticationOptions trust = Service.Of(settings).Trusting(verifies ? settings.AuthorityFile : null, new());
        var connection = new NpgsqlConnection(new NpgsqlConnectionStringBuilder
        {
            Host = settings.Address.Host,
            Port = settings.Address.Port,
            Database = settings.Database,
            Username = settings.User,
            Password = password,
            ApplicationName = "aurigraph-sim",
            SslMode = verifies ? SslMode.VerifyFull : SslMode.Prefer,
            Pooling = false,
            CancellationTimeout = -1, // A server that hangs would not confirm a cancellation either.
            GssEncryptionMode = GssEncryptionMode.Disable, // Without Kerberos on the machine, trying it prints an error.
        }.ToString())
        {
            SslClientAuthenticationOptionsCallback = options => options.CertificateChainPolicy = trust.CertificateChainPolicy,
        };
        try
        {
            await connection.OpenAsync(stop).ConfigureAwait(false);
            return connection;
        }
        catch (Exception failure)
        {
            await connection.DisposeAsync().ConfigureAwait(false);
            if (RefusalOf(failure, settings) is { } refusal)
                throw refusal;
            throw;
        }
    }

    /// <summary>Explains a failure that waiting does not mend; null for any other.</summary>
    public static ServiceException? RefusalOf(Exception failure, PostgresSettings settings)
    {
        // Npgsql has no type for a server without TLS, and writes "SSL connection requested. No SSL enabled connection from this host".
        if (failure is NpgsqlException { InnerException: AuthenticationException }
            || (failure is NpgsqlException && failure.Message.StartsWith("SSL connection requested", StringComparison.Ordinal)))
            return new ServiceException(Service.Of(settings).IsUnverified(failure.GetBaseException().Message), failure);
        string? what = failure switch
        {
            PostgresException { SqlState: PostgresErrorCodes.InvalidPassword } =>
                $"refuses the password of the user {settings.User}; correct `live.postgres.user` or the file `live.postgres.password`",
            PostgresException { SqlState: PostgresErrorCodes.InvalidAuthorizationSpecification } server =>
                $"refuses the user {settings.User} ({server.MessageText}); correct `live.postgres.user`, or allow it in pg_hba.conf",
            PostgresException { SqlState: PostgresErrorCodes.InvalidCatalogName } =>
                $"has no database {settings.Database}; create it, or correct `live.postgres.database`",
            PostgresException { SqlState: PostgresErrorCodes.InsufficientPrivilege } server =>
                $"refuses the export ({server.MessageText}); make {settings.User} the owner of the database",
            PostgresException { SqlState: PostgresErrorCodes.DiskFull } => "has a full disk; free space there, and keep the database",
            PostgresException { SqlState: PostgresErrorCodes.TooManyConnections } =>
                "has too many connections; close some, or raise its max_connections",
            PostgresException { SqlState: PostgresErrorCodes.OutOfMemory } server =>
                $"is out of memory ({server.MessageText}); give it more, and keep the database",
            PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable } server =>
                $"holds a lock against the export ({server.MessageText}); end the session that has it, or raise lock_timeout",
            PostgresException { SqlState: PostgresErrorCodes.QueryCanceled } server =>
                $"has cancelled the export ({server.MessageText}); raise statement_timeout for {settings.User}",
            PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } =>
                "is read-only; name the primary server as `live.postgres.at`, or allow writes in this database",
            PostgresException { SqlState: PostgresErrorCodes.UntranslatableCharacter } server =>
                $"refuses the export ({server.MessageText}); {DatabaseEncoding.HowToMove(settings)}",
            PostgresException { SqlState: PostgresErrorCodes.ProgramLimitExceeded } server =>
                $"refuses the export ({server.MessageText}); if that is an index that you have added, drop it, and keep the database",
            PostgresException { IsTransient: false } server =>
                $"refuses the export ({server.MessageText}); repair the database, or name an empty one",
            // Npgsql has no type for this, and writes "No password has been provided but the backend requires one".
            NpgsqlException { InnerException: null } when failure.Message.StartsWith("No password", StringComparison.Ordinal) =>
                "wants a password; put it into a file, and name that as `live.postgres.password`",
            _ => null,
        };
        return what is null ? null : new ServiceException(Service.Of(settings).Says(what), failure);
    }
}
