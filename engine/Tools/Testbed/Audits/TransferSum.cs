using System.Runtime.InteropServices;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage.Audits;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Testbed.Audits;

/// <summary>Adds up the transfers of a run without the code or the data of a node: it draws them again from the seeds of the driver, and
/// adds those that were acknowledged. So it also works when logs were compacted.
/// <para>A node that dies leaves transfers that are committed but were never acknowledged. Only to learn which these are does it read
/// disks.</para></summary>
/// <param name="experiment">The scenario that was run.</param>
/// <param name="sources">The sources of the driver.</param>
/// <param name="acknowledged">Serial numbers of the acknowledged transfers, as ascending ranges.</param>
internal sealed class TransferSum(
    ExperimentDefinition experiment, IReadOnlyList<TransferSource> sources, IReadOnlyList<(ulong First, long Count)> acknowledged)
{
    /// <summary>The name of this check among the safety properties.</summary>
    public const string Property = "acknowledged transfers add up to the balances";

    private readonly ulong[] _firsts = [.. acknowledged.Select(r => r.First)];
    private readonly HashSet<ulong> _unanswered = [];

    /// <summary>Returns the <see cref="BalanceHash"/> that the balances must have. Null if the sum cannot tell: the committed transfers
    /// are not all known, or their order matters, as it does if a payer may have run out of money, and in the user's own
    /// application.</summary>
    /// <param name="committed">The number of committed transactions.</param>
    /// <param name="upTo">The last committed entry.</param>
    /// <param name="folders">Data folders of stopped nodes with committed entries: a validator's, then those with archives.</param>
    public ulong? BalancesHash(long committed, LogIndex upTo, IEnumerable<string> folders)
    {
        if (experiment.Application is not null)
            return null;
        long unanswered = committed - acknowledged.Sum(r => r.Count);
        foreach (string folder in folders.TakeWhile(_ => _unanswered.Count < unanswered))
            FindUnanswered(folder, upTo);
        if (_unanswered.Count != unanswered)
            return null;
        Dictionary<long, (long Paid, long Got)> flows = [];
        (long added, ulong? last) = (0, null);
        foreach ((ulong serial, Transfer transfer) in sources.SelectMany(s => s.Again()))
        {
            if (!IsAcknowledged(serial) && !_unanswered.Contains(serial))
                continue;
            CollectionsMarshal.GetValueRefOrAddDefault(flows, transfer.From, out _).Paid += transfer.Amount;
            CollectionsMarshal.GetValueRefOrAddDefault(flows, transfer.To, out _).Got += transfer.Amount;
            (added, last) = (serial == last ? added : added + 1, serial);
        }
        AccountSettings accounts = LedgerSetup.AccountsOf(experiment);
        if (added != committed || flows.Values.Any(f => f.Paid > accounts.InitialBalance))
            return null;
        ulong hash = 0;
        foreach ((long account, (long paid, long got)) in flows)
            hash += BalanceHash.Of(accounts, account, accounts.InitialBalance - paid + got);
        return hash;
    }

    private void FindUnanswered(string folder, LogIndex upTo)
    {
        int size = (int)experiment.TransferBytes;
        bool isOrdered = experiment.Storage.Nonces == NonceRule.Ordered;
        using var node = StoppedNode.Open(folder, TimeProvider.System);
        foreach (CommittedEntry entry in node.CommittedLog(upTo).Concat(node.Archived()))
        {
            if (entry.Body is not { } body || entry.Entry.Index > upTo)
                continue;
            foreach (Range range in new TransactionRanges(body.Payload.Content.Span, size))
            {
                ulong nonce = Transfer.Read(body.Payload.Content.Span[range]).Nonce;
                ulong serial = isOrdered ? PayerLane.SerialOf(nonce) : nonce;
                if (!IsAcknowledged(serial))
                    _unanswered.Add(serial);
            }
        }
    }

    private bool IsAcknowledged(ulong serial)
    {
        int found = Array.BinarySearch(_firsts, serial);
        int range = found >= 0 ? found : ~found - 1;
        return range >= 0 && serial - _firsts[range] < (ulong)acknowledged[range].Count;
    }
}
