using System.Net;
using System.Net.Http;
using System.Net.Http.Headers;

namespace Aurigraph.Live.Tracing;

/// <summary>Carries the requests of the SDK's exporter, and keeps what became of the last one. For one request at a time.</summary>
/// <param name="time">Clock for the timeout of a request.</param>
/// <param name="abandon">Ends all requests.</param>
internal sealed class ReplyReader(TimeProvider time, CancellationToken abandon)
    : DelegatingHandler(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false })
{
    /// <summary>The rest of a longer body is not read.</summary>
    private const int BodyBytesMax = 4_096;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private CollectorReply? _last;

    /// <summary>Returns the reply to the last request, and forgets it.</summary>
    public CollectorReply Take() => Interlocked.Exchange(ref _last, null) ?? new CollectorReply { Failure = "no request could be made" };

    /// <inheritdoc/>
    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
        SendAsync(request, cancellationToken).GetAwaiter().GetResult();

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using var expiry = new CancellationTokenSource(Patience, time);
        using var ends = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, abandon, expiry.Token);
        try
        {
            using HttpResponseMessage response = await base.SendAsync(request, ends.Token).ConfigureAwait(false);
            _last = await ReadAsync(response, ends.Token).ConfigureAwait(false);
            return new HttpResponseMessage(response.StatusCode);
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException)
        {
            string failure = e is OperationCanceledException ? "it does not answer in time" : e.Message.TrimEnd('.');
            _last = new CollectorReply { Failure = failure };
            throw;
        }
    }

    private static async Task<CollectorReply> ReadAsync(HttpResponseMessage response, CancellationToken cancellation)
    {
        if (!response.IsSuccessStatusCode)
        {
            RetryConditionHeaderValue? asked = response.Headers.RetryAfter;
            return new CollectorReply
            {
                Failure = $"it answers with status {(int)response.StatusCode}",
                IsBusy = response.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.BadGateway
                    or HttpStatusCode.ServiceUnavailable or HttpStatusCode.GatewayTimeout,
                RetryAfter = asked?.Delta ?? (asked?.Date - DateTimeOffset.UtcNow),
            };
        }
        if (response.Content.Headers.ContentType?.MediaType != "application/x-protobuf")
            return new CollectorReply();
        byte[] body = new byte[BodyBytesMax];
        Stream stream = await response.Content.ReadAsStreamAsync(cancellation).ConfigureAwait(false);
        int length = await stream.ReadAtLeastAsync(body, body.Length, throwOnEndOfStream: false, cancellation).ConfigureAwait(false);
        return CollectorReply.OfSuccess(body[..length]);
    }
}
