using Aurigraph.Live.Endpoints;

namespace Aurigraph.Live.Tests.Endpoints;

/// <summary>Keeps the usual timeouts of the endpoints, which a busy machine can exceed, out of tests that are not about them.</summary>
internal static class PatientSettings
{
    private static readonly EndpointSettings Usual = new();

    /// <summary>Returns the settings with <see cref="Stuck.After"/> for the timeouts of requests that the test has not set.</summary>
    public static EndpointSettings Of(EndpointSettings? settings)
    {
        settings ??= Usual;
        return settings with
        {
            HeaderTimeout = UnlessSet(settings.HeaderTimeout, Usual.HeaderTimeout),
            KeepAliveTimeout = UnlessSet(settings.KeepAliveTimeout, Usual.KeepAliveTimeout),
            OtlpTimeout = UnlessSet(settings.OtlpTimeout, Usual.OtlpTimeout),
            PeerTimeout = UnlessSet(settings.PeerTimeout, Usual.PeerTimeout),
            SubmissionTimeout = UnlessSet(settings.SubmissionTimeout, Usual.SubmissionTimeout),
        };
    }

    private static TimeSpan UnlessSet(TimeSpan timeout, TimeSpan usual) => timeout == usual ? Stuck.After : timeout;
}
