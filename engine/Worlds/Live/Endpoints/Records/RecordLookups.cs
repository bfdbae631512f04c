using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Aurigraph.Experiment;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Intake;
using Aurigraph.Node.Records;

namespace Aurigraph.Live.Endpoints.Records;

/// <summary>Lets only so many requests ask the ledger for a record at a time that the largest values would fit. The others wait in the
/// order of their arrival. A turn ends with the ledger's answer, so it does not depend on any client. Thread-safe.</summary>
[SuppressMessage("Design", "CA1001", Justification = "The ledger may answer after the endpoints have closed. A semaphore has no handle.")]
internal sealed class RecordLookups
{
    /// <summary>More would not keep a disk any busier, and the rest of the ledger's queue stays free for accounts.</summary>
    private const int TurnsMax = QueryTraffic.WaitingMax / 4;

    /// <summary>One connection can use only a part of the turns, so that its many calls do not hold up the others.</summary>
    private const int TurnsPerTurnOfConnection = 4;

    private readonly EndpointContext _node;
    private readonly long _valueBytesMax;
    private readonly int _turnsOfConnection;
    private readonly SemaphoreSlim _turns;
    private readonly ConditionalWeakTable<GatedConnection, SemaphoreSlim> _ofConnections = [];

    /// <summary>Allows at least one lookup.</summary>
    /// <param name="node">The node.</param>
    /// <param name="bytesMax">The memory for the values that are being read.</param>
    public RecordLookups(EndpointContext node, long bytesMax)
    {
        (_node, _valueBytesMax) = (node, node.View.Identity.Calls.Records.ValueBytesMax);
        int turns = (int)Math.Clamp(bytesMax / Math.Max(1, _valueBytesMax), 1, TurnsMax);
        (_turns, _turnsOfConnection) = (new SemaphoreSlim(turns), Math.Max(1, turns / TurnsPerTurnOfConnection));
    }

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
        AccountQueries ledger = LedgerQuestions.LedgerOf(_node);
        SemaphoreSlim own = _ofConnections.GetValue(connection, _ => new SemaphoreSlim(_turnsOfConnection));
        await own.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            await _turns.WaitAsync(cancellation).ConfigureAwait(false);
            return await TakeTurnAsync(ledger, key, keep).WaitAsync(cancellation).ConfigureAwait(false);
        }
        finally
        {
            own.Release();
        }
    }

    /// <summary>Goes on after the request has given up, because the ledger reads the value all the same.</summary>
    private async Task<RecordReading?> TakeTurnAsync(AccountQueries ledger, string key, Func<RecordReading, RecordReading?> keep)
    {
        _node.Gate.Add(_valueBytesMax);
        try
        {
            return keep(await LedgerQuestions.AnswerAsync<RecordReading>(answer => ledger.AskForRecord(key, answer)).ConfigureAwait(false));
        }
        finally
        {
            _node.Gate.Add(-_valueBytesMax);
            _turns.Release();
        }
    }
}
