using System.Net.Http;
using System.Text.Json;
using Aurigraph.Live.Load.Channels;
using Aurigraph.Units;

namespace Aurigraph.Live.Load.Queries;

/// <summary>Asks for one account in each HTTP request.</summary>
/// <param name="client">A client for the node's HTTP port, which this channel disposes of.</param>
internal sealed class HttpQueries(HttpClient client) : IQueryChannel
{
    /// <summary>Each request finds a connection by itself.</summary>
    public Task ConnectAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <inheritdoc/>
    public async Task<LogIndex?> AskAsync(long[] accounts)
    {
        try
        {
            var path = new Uri(FormattableString.Invariant($"/api/v11/accounts/{accounts.Single()}"), UriKind.Relative);
            using HttpResponseMessage reply = await client.GetAsync(path).ConfigureAwait(false);
            if (!reply.IsSuccessStatusCode)
                return null;
            using var account = JsonDocument.Parse(await reply.Content.ReadAsByteArrayAsync().ConfigureAwait(false));
            return account.RootElement.TryGetProperty("lastApplied"u8, out JsonElement applied) ? new LogIndex(applied.GetInt64()) : null;
        }
        catch (Exception failure) when (PublicEndpoint.IsFailure(failure))
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        client.Dispose();
        return ValueTask.CompletedTask;
    }
}
