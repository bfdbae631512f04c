namespace Aurigraph.Tests.Support;

/// <summary>The time limit of tests. It only ends a test that hangs, so it is far beyond any delay of a busy machine.</summary>
internal static class Stuck
{
    /// <summary>Settings that give Akka and its TestKit this limit in place of their own, which are a few seconds.</summary>
    public const string AkkaSettings = """

        akka.logger-startup-timeout = 3m
        akka.actor.creation-timeout = 3m
        akka.remote { startup-timeout = 3m, command-ack-timeout = 3m, handshake-timeout = 3m, dot-netty.tcp.connection-timeout = 3m }
        akka.cluster.failure-detector.acceptable-heartbeat-pause = 3m
        akka.test { startup-timeout = 3m, single-expect-default = 3m, default-timeout = 3m }

        """;

    /// <summary>How long a test waits for anything. It is also the value for timeouts of the product that must not end.</summary>
    public static TimeSpan After { get; } = TimeSpan.FromMinutes(3);
}
