using System.Globalization;
using System.Net;
using System.Net.Http;
using System.Text.Json;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Node.Ports;
using Aurigraph.V11;

namespace Aurigraph.Live.Load.Channels;

/// <summary>Submits and asks over HTTP/1.1.</summary>
internal sealed class HttpCalls(HttpClient client) : ISingleCalls
{
    private readonly Uri _transactions = new(client.BaseAddress!, TransactionIntake.Path);

    /// <inheritdoc/>
    public async Task GreetAsync(CancellationToken ends)
    {
        Reply reply = await SendAsync(Post(transaction: default, due: 0), ends).ConfigureAwait(false);
        if (reply.Status != HttpStatusCode.BadRequest)
            throw reply.Failure();
    }

    /// <inheritdoc/>
    public async Task<(string? Id, RejectionReason? Rejected)> SubmitAsync(
        ReadOnlyMemory<byte> transaction, long due, CancellationToken ends)
    {
        Reply reply = await SendAsync(Post(transaction, due), ends).ConfigureAwait(false);
        return reply.Status == HttpStatusCode.Accepted
            ? (reply.Field("id"u8), null)
            : (null, PublicEndpoint.ReasonOf(reply.Field("reason"u8)) ?? throw reply.Failure());
    }

    /// <inheritdoc/>
    public async Task<TransactionState> StateOfAsync(string id, CancellationToken ends)
    {
        Reply reply = await SendAsync(new HttpRequestMessage(HttpMethod.Get, $"{_transactions}/{id}"), ends).ConfigureAwait(false);
        if (reply.Status == HttpStatusCode.NotFound)
            return TransactionState.Unspecified;
        return Enum.TryParse(reply.Field("status"u8), ignoreCase: true, out TransactionState state) ? state : throw reply.Failure();
    }

    /// <inheritdoc/>
    public void Dispose() => client.Dispose();

    private HttpRequestMessage Post(ReadOnlyMemory<byte> transaction, long due)
    {
        ByteArrayContent body = new(JsonSerializer.SerializeToUtf8Bytes(new { raw = transaction }));
        body.Headers.TryAddWithoutValidation("Content-Type", "application/json");
        HttpRequestMessage request = new(HttpMethod.Post, _transactions) { Content = body };
        request.Headers.TryAddWithoutValidation(TransactionIntake.DueHeader, due.ToString(CultureInfo.InvariantCulture));
        return request;
    }

    private async Task<Reply> SendAsync(HttpRequestMessage request, CancellationToken ends)
    {
        using (request)
        {
            using HttpResponseMessage response = await client.SendAsync(request, ends).ConfigureAwait(false);
            return new Reply(response.StatusCode, await response.Content.ReadAsByteArrayAsync(ends).ConfigureAwait(false));
        }
    }

    private readonly record struct Reply(HttpStatusCode Status, byte[] Body)
    {
        /// <summary>Reads no further than the field: the driver shares its cores with the nodes.</summary>
        public string? Field(ReadOnlySpan<byte> name)
        {
            Utf8JsonReader reader = new(Body);
            while (reader.Read())
            {
                if (reader.TokenType == JsonTokenType.PropertyName && reader.ValueTextEquals(name) && reader.Read())
                    return reader.GetString();
            }
            return null;
        }

        public HttpRequestException Failure() => new($"status {(int)Status}: {Field("error"u8)}");
    }
}
