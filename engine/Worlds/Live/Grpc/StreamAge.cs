using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Replies;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Grpc;

/// <summary>Ends a long stream of batches, and asks its client for a new connection. A gateway can place only new connections, so a node
/// that has returned would otherwise never get its share again.</summary>
internal sealed class StreamAge
{
    private readonly HttpContext _http;
    private readonly TimeProvider _clock;
    private readonly long _began;
    private readonly TimeSpan _limit;

    private StreamAge(HttpContext http, TimeProvider clock, TimeSpan greatest)
    {
        (_http, _clock, _began) = (http, clock, clock.GetTimestamp());
        // Streams that began together must not all end together.
        _limit = greatest * ((1 + Random.Shared.NextDouble()) / 2);
    }

    /// <summary>Whether the stream was ended because of its age.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Starts to count the age of a stream, and makes it a feature of the request.</summary>
    /// <returns>Null if the stream may last for ever: no age is set, a client that sends again could pay twice, or the client is
    /// the load driver of a live run, which stays with its node.</returns>
    public static StreamAge? Begin(EndpointContext node, HttpContext http)
    {
        if (node.Settings.StreamAgeMax is not { } greatest || !node.View.Identity.OrdersNonces || node.Settings.TrustsDueTimes)
            return null;
        var age = new StreamAge(http, node.Settings.Clock, greatest);
        http.Features.Set(age);
        return age;
    }

    /// <summary>Ends the stream if it is old. The connection takes no new calls then, and its other calls go on.</summary>
    /// <exception cref="RequestRefusedException">The stream is old.</exception>
    public void Check()
    {
        if (_clock.GetElapsedTime(_began) < _limit)
            return;
        HasEnded = true;
        _http.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
        throw new RequestRefusedException(new Refusal(StatusCodes.Status503ServiceUnavailable,
            "the stream has reached its greatest age, so that streams even out over the nodes",
            "open a new stream, and send the transfers without a result again; their ordered nonces make that safe"));
    }
}
