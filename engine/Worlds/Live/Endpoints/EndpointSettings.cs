using System.Net;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Live.Endpoints;

/// <summary>Address and limits of a node's HTTP endpoints. The defaults suit clients on the same machine.</summary>
public sealed record EndpointSettings
{
    /// <summary>Address to listen on, loopback by default.</summary>
    public IPAddress Address { get; init; } = IPAddress.Loopback;

    /// <summary>Port to listen on, 0 to 65,535. With 0 the system chooses a port; see <see cref="NodeEndpoints.Port"/>.</summary>
    public int Port { get; init; }

    /// <summary>Port for gRPC, 0 to 65,535; null for none. The limits below hold for both ports together.</summary>
    public int? GrpcPort { get; init; }

    /// <summary>Returns the contracts that the node has applied; null if it keeps none. Called from any thread.</summary>
    public Func<ContractStore?> Contracts { get; init; } = () => null;

    /// <summary>Returns the ID of a transaction's trace; null if there is none. Called from any thread.</summary>
    public Func<string, string?> TraceOf { get; init; } = _ => null;

    /// <summary>Maximum number of open connections, at least 1. When one more arrives, the one that has been silent for longest is
    /// closed.</summary>
    public int ConcurrentConnectionsMax { get; init; } = 1_000;

    /// <summary>Token that clients need to submit transactions and to read the ledger, in the header <c>Authorization: Bearer</c>
    /// (RFC 6750); null if none is needed.</summary>
    public string? Token { get; init; }

    /// <summary>Whether requests without a token are served too. Those with a wrong one never are.</summary>
    public bool IsTokenOptional { get; init; }

    /// <summary>The certificate, with its key, for clients that begin with TLS; null if there is no TLS.</summary>
    public X509Certificate2? Certificate { get; init; }

    /// <summary>Whether transactions and the token are accepted only over TLS.</summary>
    public bool RequiresTls { get; init; }

    /// <summary>Whether finality counts from when a client says that a transaction was due. Only the load driver of a live run shares
    /// the node's clock.</summary>
    public bool TrustsDueTimes { get; init; }

    /// <summary>Maximum size of a request body in bytes, at least 1.</summary>
    public int BodyBytesMax { get; init; } = ClientTraffic.MessageBytesMax;

    /// <summary>Maximum size of all headers of a request in bytes, at least 1.</summary>
    public int HeaderBytesMax { get; init; } = 16_000;

    /// <summary>Maximum number of headers in a request, at least 1.</summary>
    public int HeadersMax { get; init; } = 50;

    /// <summary>Time limit for the headers of a request to arrive.</summary>
    public TimeSpan HeaderTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Time after which a connection is closed that has no requests, or whose client takes nothing of a reply.</summary>
    public TimeSpan KeepAliveTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>With ordered nonces, a stream of batches ends after a random time between half of this and all of it; null for
    /// never.</summary>
    public TimeSpan? StreamAgeMax { get; init; }

    /// <summary>Time limit for another node to report its status.</summary>
    public TimeSpan PeerTimeout { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>The time between two looks at the node's rates and connections. It is a second, except in slow motion.</summary>
    public TimeSpan SampleInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Time limit for the node to admit or reject a transaction.</summary>
    public TimeSpan SubmissionTimeout { get; init; } = UsualSubmissionTimeout;

    /// <summary>The <see cref="SubmissionTimeout"/> at full speed.</summary>
    public static TimeSpan UsualSubmissionTimeout => TimeSpan.FromSeconds(5);

    /// <summary>Time limit for requests in progress when the endpoints close.</summary>
    public TimeSpan CloseTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>OpenTelemetry collector for metrics and traces (OTLP over HTTP with protobuf), for example <c>http://127.0.0.1:4318</c>;
    /// null for none.</summary>
    public Uri? OtlpEndpoint { get; init; }

    /// <summary>Time between two exports of metrics to <see cref="OtlpEndpoint"/>.</summary>
    public TimeSpan OtlpInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Time limit for one export to <see cref="OtlpEndpoint"/>.</summary>
    public TimeSpan OtlpTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Clock for timestamps and timeouts.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Called from any thread for every internal failure in an endpoint. Clients see only status 500. The metric
    /// <c>aurigraph_endpoint_failures_total</c> counts the failures.</summary>
    public Action<Exception>? Failed { get; init; }
}
