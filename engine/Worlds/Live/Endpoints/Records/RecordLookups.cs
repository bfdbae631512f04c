using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Aurigraph.Experiment;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Intake;
using Aurigraph.Node.Records;

namespace Aurigraph.Live.Endpoints.Records;

/// <summary>Asks the ledger for only so many records at a time that the largest values would fit. Other requests wait for a turn, and
/// connections take turns evenly. A turn ends with the ledger's answer, so it does not depend on any client. Thread-safe.</summary>
/// <remarks>One turn serves all requests that wait for the same key. They have all arrived before the ledger is asked, so none gets an
/// older value than it would have got alone.</remarks>
/// <param name="node">The node.</param>
/// <param name="bytesMax">The memory for the values that are being read. One is always allowed.</param>
[SuppressMessage("Design", "CA1001", Justification = "The ledger may answer after the endpoints have closed. A semaphore has no handle.")]
internal sealed class RecordLookups(EndpointContext node, long bytesMax)
{
    /// <summary>More would not keep a disk any busier, and the rest of the ledger's queue stays free for accounts.</summary>
    private const int TurnsMax = QueryTraffic.WaitingMax / 4;

    private readonly SemaphoreSlim _turns = new((int)Math.Clamp(bytesMax / Math.Max(1, ValueBytesMaxOf(node)), 1, TurnsMax));

    /// <summary>Lets one request of each connection queue for a turn, so that its many calls do not hold up the others.</summary>
    private readonly ConditionalWeakTable<GatedConnection, SemaphoreSlim> _inQueue = [];

    /// <summary>The requests that no turn serves yet, by key. It is its own lock.</summary>
    private readonly Dictionary<string, HashSet<Asker>> _waiting = new(StringComparer.Ordinal);

    /// <summary>Reads a record.</summary>
    /// <param name="key">A valid key.</param>
    /// <param name="connection">The connection of the request.</param>
    /// <param name="keep">Gets the reading while it is still counted here. Returns what it has counted elsewhere, or null.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>What <paramref name="keep"/> has returned.</returns>
    /// <exception cref="Replies.RequestRefusedException">The node keeps no state, or cannot show it now.</exception>
    public async Task<RecordReading?> ReadAsync(
        string key, GatedConnection connection, Func<RecordReading, RecordReading?> keep, CancellationToken cancellation)
    {
        AccountQueries ledger = LedgerQuestions.LedgerOf(node);
        using var queueing = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Asker asker = new(keep, queueing);
        Join(key, asker);
        try
        {
            Task turn = UntilTurnAsync(connection, queueing.Token);
            await turn.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (turn.IsCompletedSuccessfully)
                _ = ServeAsync(ledger, key);
            return await asker.Answer.Task.WaitAsync(cancellation).ConfigureAwait(false);
        }
        finally
        {
            Leave(key, asker);
        }
    }

    private static int ValueBytesMaxOf(EndpointContext node) => node.View.Identity.Calls.Records.ValueBytesMax;

    private async Task UntilTurnAsync(GatedConnection connection, CancellationToken cancellation)
    {
        SemaphoreSlim place = _inQueue.GetValue(connection, _ => new SemaphoreSlim(1));
        await place.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            await _turns.WaitAsync(cancellation).ConfigureAwait(false);
        }
        finally
        {
            place.Release();
        }
    }

    /// <summary>Uses a turn. It goes on after its requests have given up, because the ledger reads the value all the same.</summary>
    [SuppressMessage("Design", "CA1031", Justification = "The requests get the failure.")]
    private async Task ServeAsync(AccountQueries ledger, string key)
    {
        Asker[] askers = Take(key);
        node.Gate.Add(ValueBytesMaxOf(node));
        try
        {
            if (askers.Length == 0)
                return;
            RecordReading reading =
                await LedgerQuestions.AnswerAsync<RecordReading>(answer => ledger.AskForRecord(key, answer)).ConfigureAwait(false);
            foreach (Asker asker in askers)
                asker.Answer.SetResult(asker.Keep(reading));
        }
        catch (Exception failure)
        {
            foreach (Asker asker in askers)
                asker.Answer.TrySetException(failure);
        }
        finally
        {
            node.Gate.Add(-ValueBytesMaxOf(node));
            _turns.Release();
        }
    }

    private void Join(string key, Asker asker)
    {
        lock (_waiting)
        {
            if (!_waiting.TryGetValue(key, out HashSet<Asker>? askers))
                _waiting[key] = askers = [];
            askers.Add(asker);
        }
    }

    /// <summary>Returns the requests that wait for a key, and lets them leave the queue. The lock keeps them from ending.</summary>
    private Asker[] Take(string key)
    {
        lock (_waiting)
        {
            Asker[] taken = _waiting.Remove(key, out HashSet<Asker>? askers) ? [.. askers] : [];
            foreach (Asker asker in taken)
                asker.Queueing.Cancel();
            return taken;
        }
    }

    private void Leave(string key, Asker asker)
    {
        lock (_waiting)
        {
            if (_waiting.TryGetValue(key, out HashSet<Asker>? askers) && askers.Remove(asker) && askers.Count == 0)
                _waiting.Remove(key);
        }
    }

    private sealed class Asker(Func<RecordReading, RecordReading?> keep, CancellationTokenSource queueing)
    {
        public Func<RecordReading, RecordReading?> Keep => keep;

        /// <summary>Cancelled when it needs no turn of its own any more.</summary>
        public CancellationTokenSource Queueing => queueing;

        public TaskCompletionSource<RecordReading?> Answer { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
