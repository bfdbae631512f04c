using System.Net.Security;
using System.Security.Authentication;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Services;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using StackExchange.Redis;

namespace Aurigraph.Live.Statuses;

/// <summary>The statuses in Redis, over one connection. A request fails after two seconds, and none is queued while the connection is
/// down. After a failure, dispose of it: requests that timed out stay in its memory. Thread-safe.</summary>
internal sealed class RedisStatuses : IAsyncDisposable
{
    private const int LifetimeSeconds = 3_600;
    private const int TimeoutMilliseconds = 2_000;
    private const int ConnectTimeoutMilliseconds = 4_000;
    private const string Probe = "redis.call('GET', KEYS[1]) redis.call('SET', KEYS[1], 1, 'EX', ARGV[1])";

    private readonly ConnectionMultiplexer _connection;
    private readonly IDatabase _database;
    private readonly string _prefix;
    private volatile bool _wasInterrupted;

    private RedisStatuses(ConnectionMultiplexer connection, string scope)
    {
        // The 1 is the version of the values.
        (_connection, _database, _prefix) = (connection, connection.GetDatabase(), $"aurigraph:1:{scope}:");
        connection.ConnectionFailed += (_, _) => _wasInterrupted = true;
    }

    /// <summary>Connects, writes and disconnects. See <see cref="OpenAsync"/> for the errors.</summary>
    public static async Task CheckAsync(RedisSettings settings, string cluster)
    {
        await using RedisStatuses statuses = await OpenAsync(settings, Service.Of(settings).ReadPassword(settings.PasswordFile), cluster);
    }

    /// <summary>Connects, and makes sure that the server takes writes.</summary>
    /// <param name="settings">The server.</param>
    /// <param name="password">Its password; null for none.</param>
    /// <param name="scope">Part of all keys. It must differ between ledgers: an equal transaction has the same ID in each.</param>
    /// <exception cref="ServiceException">The server refuses the password, scripts or the write, or is a cluster.</exception>
    /// <exception cref="IOException">The server does not answer.</exception>
    public static async Task<RedisStatuses> OpenAsync(RedisSettings settings, string? password, string scope)
    {
        SslClientAuthenticationOptions? tls = settings.Tls is true
            ? Service.Of(settings).Trusting(settings.AuthorityFile, new() { TargetHost = settings.Address.Host }) : null;
        RedisStatuses? statuses = null;
        try
        {
            statuses = new RedisStatuses(await ConnectionMultiplexer.ConnectAsync(new ConfigurationOptions
            {
                EndPoints = { LiveNode.EndPointOf(settings.Address) },
                Password = password,
                Ssl = tls is not null,
                SslClientAuthenticationOptions = _ => tls!,
                AbortOnConnectFail = true,
                ConnectRetry = 1,
                ConnectTimeout = ConnectTimeoutMilliseconds,
                AsyncTimeout = TimeoutMilliseconds,
                BacklogPolicy = BacklogPolicy.FailFast,
                ConfigurationChannel = "",
                TieBreaker = "",
            }), scope);
            await statuses.ProbeAsync();
            return statuses;
        }
        catch (Exception failure) when (failure is RedisException or RedisCommandException or TimeoutException or IOException)
        {
            if (statuses is not null)
                await statuses.DisposeAsync();
            throw Explain(failure, settings);
        }
    }

    /// <summary>Puts a failure in few words. The library's own messages are long, and advise on its options.</summary>
    /// <returns>A <see cref="ServiceException"/> if waiting does not mend it.</returns>
    public static Exception Explain(Exception failure, RedisSettings settings) => failure switch
    {
        RedisException when RefusalOfTls(failure) is { } refusal => new ServiceException(Service.Of(settings).IsUnverified(refusal)),
        RedisException when IsAboutPassword(failure) => new ServiceException(Service.Of(settings).Says(settings.PasswordFile is null
            ? "wants a password; put it into a file, and name that as `live.redis.password`"
            : "refuses the password; correct the file `live.redis.password`")),
        // The library itself refuses to send keys of several slots to a cluster.
        RedisCommandException or RedisServerException when failure.Message.Contains("slot", StringComparison.OrdinalIgnoreCase) =>
            new ServiceException(Service.Of(settings).Says(
                "is a cluster, which cannot write several statuses at once; name a single server as `live.redis.at`")),
        RedisServerException when IsAboutScripts(failure.Message) => new ServiceException(Service.Of(settings).Says(
            "forbids the script that writes statuses; allow the commands EVAL, EVALSHA and SCRIPT, or name another server")),
        RedisServerException => new ServiceException(Service.Of(settings).Says(
            $"refuses statuses ({failure.Message.TrimEnd('.')}); name a single server that takes writes and has memory left")),
        RedisConnectionException when settings.Tls is true => new IOException("no connection with TLS"),
        RedisConnectionException => new IOException("no connection"),
        TimeoutException => new IOException($"no reply within {TimeoutMilliseconds / 1_000} s"),
        _ => failure,
    };

    /// <summary>Writes a key of no meaning as statuses are written: with a script that names keys of different slots. A ping would also
    /// succeed on a cluster, and on a server that is full, read-only or without scripts.</summary>
    /// <exception cref="IOException">The connection was lost at some time, so the server may have restarted without its data.</exception>
    public async Task ProbeAsync()
    {
        await _database.ScriptEvaluateAsync(Probe, [_prefix + "probe", _prefix + "{a}", _prefix + "{b}"], [LifetimeSeconds]);
        if (_wasInterrupted)
            throw new IOException("the connection was lost");
    }

    /// <summary>Writes those of a node's statuses that are ahead of the stored ones, in one request.</summary>
    /// <returns>What is then stored for the last of them.</returns>
    public async Task<string?> MergeAsync(IReadOnlyList<TransactionStatus> statuses, NodeId node) =>
        (string?)await _database.ScriptEvaluateAsync(StatusText.Merge,
            statuses.Select(s => (RedisKey)(_prefix + s.Id)).ToArray(),
            statuses.Select(s => (RedisValue)StatusText.Write(s, node)).Append(LifetimeSeconds).ToArray());

    /// <summary>Reads what is stored for a transaction; null if nothing is.</summary>
    public async Task<string?> ReadAsync(string id) => await _database.StringGetAsync(_prefix + id);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _connection.CloseAsync(allowCommandsToComplete: false);
        await _connection.DisposeAsync();
    }

    /// <summary>The server quotes a command that it does not know or permit, and its versions differ in the quotes.</summary>
    private static bool IsAboutScripts(string message) => ((string[])["'eval", "`eval", "'script", "`script"])
        .Any(command => message.Contains(command, StringComparison.OrdinalIgnoreCase));

    private static string? RefusalOfTls(Exception? failure) =>
        failure is null ? null : failure is AuthenticationException ? failure.Message : RefusalOfTls(failure.InnerException);

    private static bool IsAboutPassword(Exception? failure) => failure is not null
        && (failure is RedisConnectionException { FailureType: ConnectionFailureType.AuthenticationFailure }
            || failure.Message.Contains("NOAUTH", StringComparison.Ordinal)
            || failure.Message.Contains("WRONGPASS", StringComparison.Ordinal) || IsAboutPassword(failure.InnerException));
}
