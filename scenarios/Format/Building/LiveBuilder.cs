using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Builds the settings of live runs.</summary>
internal static class LiveBuilder
{
    /// <summary>Builds the settings for full speed. Returns the defaults if the scenario has no <c>live</c>.</summary>
    public static LiveSettings Build(KeyValues? live)
    {
        if (live is null)
            return LiveSettings.Default;
        ClientAccess? access = live.TryGet(LiveKeys.Access, out ClientAccess stated) ? stated : null;
        return new LiveSettings
        {
            Cluster = live.Get(LiveKeys.Cluster),
            Listen = live.Get(LiveKeys.Listen),
            BasePort = live.Get(LiveKeys.BasePort),
            CoreShare = live.Get(LiveKeys.CoreShare),
            EmulateNetwork = live.GetOr(LiveKeys.EmulateNetwork, false) || live.GetOr(LiveKeys.EmulateHardware, false),
            EmulateHardware = live.GetOr(LiveKeys.EmulateHardware, false),
            Addresses = live.Get(LiveKeys.Addresses).Where(a => NodeId.TryParse(a.Value.Get(LiveKeys.Node), out _))
                .ToDictionary(a => NodeId.TryParse(a.Value.Get(LiveKeys.Node), out NodeId id) ? id : NodeId.None,
                    a => Endpoint(a.Value.Get(LiveKeys.At))),
            Certificates = live.GetOr(LiveKeys.Tls, null) is { } tls
                ? new CertificateFiles(tls.Get(LiveKeys.Certificate), tls.Get(LiveKeys.PrivateKey), tls.Get(LiveKeys.Authority))
                : null,
            Secret = live.GetOr(LiveKeys.Secret, null),
            Token = live.GetOr(LiveKeys.Token, null),
            AccountSecret = live.GetOr(LiveKeys.AccountSecret, null),
            Access = access,
            ProtocolVersion = live.TryGet(LiveKeys.ProtocolVersion, out int version) ? version : null,
            GroupsSignatures = live.GetOr(LiveKeys.GroupSignatures, true),
            StreamAgeMax = live.TryGet(LiveKeys.MaxStreamAge, out Duration age) ? age : null,
            Services = Services(live).Under(access),
        };
    }

    private static LiveServices Services(KeyValues live) => new()
    {
        Postgres = live.GetOr(ServiceKeys.Postgres, null) is { } postgres
            ? new PostgresSettings(Endpoint(postgres.Get(ServiceKeys.At)), postgres.Get(ServiceKeys.Database),
                postgres.Get(ServiceKeys.User), postgres.GetOr(ServiceKeys.Password, null),
                NodeId.TryParse(postgres.GetOr(ServiceKeys.Exporter, null) ?? "", out NodeId node) ? node : NodeId.None)
            {
                Tls = TlsOf(postgres),
                AuthorityFile = postgres.GetOr(ServiceKeys.Authority, null),
            }
            : null,
        Redis = live.GetOr(ServiceKeys.Redis, null) is { } redis
            ? new RedisSettings(Endpoint(redis.Get(ServiceKeys.At)), redis.GetOr(ServiceKeys.Password, null))
            {
                Tls = TlsOf(redis),
                AuthorityFile = redis.GetOr(ServiceKeys.Authority, null),
            }
            : null,
        Jaeger = live.GetOr(ServiceKeys.Jaeger, null) is { } jaeger ? Endpoint(jaeger.Get(ServiceKeys.At)) : null,
        GrpcPort = live.TryGet(ServiceKeys.GrpcPort, out int port) ? port : null,
    };

    private static bool? TlsOf(KeyValues server) =>
        server.TryGet(ServiceKeys.Tls, out bool tls) ? tls : server.Has(ServiceKeys.Authority) ? true : null;

    private static NodeAddress Endpoint(string text)
    {
        int colon = text.LastIndexOf(':');
        return new NodeAddress(text[..colon].Trim('[', ']'),
            int.Parse(text[(colon + 1)..], System.Globalization.CultureInfo.InvariantCulture));
    }
}
