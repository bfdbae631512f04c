using System.Diagnostics.CodeAnalysis;
using System.Net.Sockets;
using Aurigraph.Experiment;
using Aurigraph.Live.Export;
using Aurigraph.Live.Services;
using Aurigraph.Live.Statuses;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>Asks the services of a scenario whether they are there, before any node starts.</summary>
public static class ServiceChecks
{
    /// <summary>It includes loading and compiling the client library, which takes seconds on a busy machine. A closed port is refused at
    /// once.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>Asks PostgreSQL, Redis and Jaeger at once whether they can serve a new ledger. Takes about 10 s at most.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="services">The services to ask.</param>
    /// <param name="nodes">The nodes on this machine. A service that none of them uses is not asked.</param>
    /// <param name="cancellation">Cancels asking.</param>
    /// <returns>A sentence with key, address, cause and remedy for each that does not answer, refuses the password, lacks its password
    /// file or holds another ledger, in that order of services. No sentence holds a password.</returns>
    /// <exception cref="OperationCanceledException">The caller cancelled.</exception>
    public static Task<IReadOnlyList<string>> UnansweredAsync(
        ExperimentDefinition experiment, LiveServices services, IReadOnlyList<NodeId> nodes, CancellationToken cancellation) =>
        AskAllAsync(experiment, services, nodes, TimeProvider.System, cancellation);

    /// <summary>The same, with a clock for the time limit.</summary>
    internal static async Task<IReadOnlyList<string>> AskAllAsync(
        ExperimentDefinition experiment, LiveServices services, IReadOnlyList<NodeId> nodes, TimeProvider time,
        CancellationToken cancellation)
    {
        List<Task<string?>> checks = [];
        if (services.Postgres is { } postgres && nodes.Contains(postgres.ExporterIn(experiment.Deployment)))
            checks.Add(AskAsync(
                Service.Of(postgres), stop => ExportDatabase.CheckAsync(postgres, LedgerRules.Of(experiment), stop), time, cancellation));
        if (services.Redis is { } redis && nodes.Any(n => n.Role == experiment.Workload.SubmitTo))
            checks.Add(AskAsync(Service.Of(redis), _ => RedisStatuses.CheckAsync(redis, experiment.Live.Cluster), time, cancellation));
        if (services.Jaeger is { } jaeger)
            checks.Add(JaegerAsync(jaeger, time, cancellation));
        return [.. (await Task.WhenAll(checks).ConfigureAwait(false)).OfType<string>()];
    }

    /// <summary>The sentence for a Jaeger that takes no connection; null if it takes one.</summary>
    internal static Task<string?> JaegerAsync(NodeAddress address, CancellationToken cancellation) =>
        JaegerAsync(address, TimeProvider.System, cancellation);

    private static Task<string?> JaegerAsync(NodeAddress address, TimeProvider time, CancellationToken cancellation) =>
        AskAsync(new Service("jaeger", "Jaeger", address), async stop =>
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(LiveNode.EndPointOf(address), stop).ConfigureAwait(false);
        }, time, cancellation);

    /// <summary>The sentence for a service whose question fails or takes too long; null if it is answered.</summary>
    [SuppressMessage("Design", "CA1031", Justification = "Whatever a client library throws is the cause that the sentence names.")]
    internal static async Task<string?> AskAsync(
        Service service, Func<CancellationToken, Task> ask, TimeProvider time, CancellationToken cancellation)
    {
        using var expiry = new CancellationTokenSource(Patience, time);
        using var ends = CancellationTokenSource.CreateLinkedTokenSource(cancellation, expiry.Token);
        CancellationToken end = ends.Token;
        try
        {
            await Task.Run(() => ask(end), end).WaitAsync(end).ConfigureAwait(false);
            return null;
        }
        catch (Exception failure)
        {
            cancellation.ThrowIfCancellationRequested();
            return failure is ServiceException ? failure.Message
                : service.IsSilent(end.IsCancellationRequested ? $"no reply within {Patience.TotalSeconds} s"
                    : failure.GetBaseException().Message);
        }
    }
}
