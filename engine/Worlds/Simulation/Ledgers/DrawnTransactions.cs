using Aurigraph.Experiment;
using Aurigraph.Experiment.Settings;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Transactions;
using Aurigraph.Simulation.Clients;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Gives the transactions of simulated clients their bytes. A regular one pays a small amount with the next nonce of its payer.
/// The share <c>simulation.irregular</c> is of the kinds that a ledger must skip, refuse or treat specially.</summary>
/// <param name="experiment">Defines the size of transactions and the accounts.</param>
/// <param name="draws">The source of randomness.</param>
internal sealed class DrawnTransactions(ExperimentDefinition experiment, SeededGenerator draws)
{
    private const long AmountMax = 100;
    private const int RememberedMax = 500;

    /// <summary>Further than the window of nonces reaches.</summary>
    private const long NonceLeapMax = 100;

    /// <summary>So few short contracts never fill the store, whose limits the plain model therefore need not know.</summary>
    private const int ContractKinds = 20;

    private readonly AccountDraw _accounts = new(experiment.Workload.Accounts, draws.Derive("accounts"));
    private readonly int _unsigned = (int)experiment.Workload.TransactionSize.Bytes;
    private readonly int _size = (int)experiment.TransferBytes;
    private readonly long? _reservedPayer = RecipeClient.PayerOf(experiment);
    private readonly Dictionary<long, ulong> _nonces = [];
    private readonly List<Transfer> _earlier = [];

    // An endpoint for single requests checks signatures itself. The simulation only has the cost of that.
    private readonly bool _mayForge =
        experiment.Crypto.Scheme != SignatureScheme.None && ClientTraffic.Of(experiment) is not { Polls: true };

    private enum Irregularity
    {
        Repeated,
        NonceReused,
        NonceLeap,
        LargeAmount,
        Invalid,
        Deployment,
        Forged,
    }

    /// <summary>Returns a group with the same times, and with content.</summary>
    public TransactionGroup Fill(TransactionGroup group)
    {
        byte[] content = new byte[group.Count * _size];
        for (int at = 0; at < content.Length; at += _size)
            Write(content.AsSpan(at, _size));
        return new TransactionGroup(group.Scheduled.ToArray(), content, group.Submitter) { Attempt = group.Attempt };
    }

    /// <summary>Draws whether a client also asks for an account, and returns its number; null if not.</summary>
    public long? DrawQuestion() => IsIrregular() ? _earlier.Count > 0 ? Earlier().From : _accounts.Next() : null;

    private bool IsIrregular() => experiment.Simulation.Irregular > 0 && draws.NextDouble() < experiment.Simulation.Irregular;

    private Transfer Earlier() => _earlier[(int)draws.NextInt64(_earlier.Count)];

    private ulong NextNonce(long payer, long step) => _nonces[payer] = _nonces.GetValueOrDefault(payer) + (ulong)step;

    private void Write(Span<byte> transaction)
    {
        long drawn = _accounts.Next();
        long payer = drawn == _reservedPayer ? 0 : drawn;
        var regular = new Transfer(payer, _accounts.Next(), 1 + draws.NextInt64(AmountMax), NextNonce(payer, 1));
        Irregularity? kind = _earlier.Count > 0 && IsIrregular() ? (Irregularity)draws.NextInt64((long)Irregularity.Forged + 1) : null;
        if (kind == Irregularity.Deployment && ContractDeployment.Room(_unsigned) is > 0 and int room)
        {
            byte[] code = new byte[Math.Min(room, 1 + draws.NextInt64(ContractKinds))];
            ContractDeployment.Write(transaction[.._unsigned], payer, regular.Nonce, code);
            return;
        }
        Transfer transfer = Changed(regular, kind);
        transfer.Write(transaction);
        if (kind == Irregularity.Forged && _mayForge)
            MarkedSignatures.Forge(transaction);
        if (kind == Irregularity.Invalid)
            return;
        if (_earlier.Count < RememberedMax)
            _earlier.Add(transfer);
        else
            _earlier[(int)draws.NextInt64(RememberedMax)] = transfer;
    }

    /// <summary>No account number is too high: endpoints refuse those, and a start takes one in its log for a wrong scenario.</summary>
    private Transfer Changed(Transfer regular, Irregularity? kind) => kind switch
    {
        Irregularity.Repeated => Earlier(),
        Irregularity.NonceReused => Earlier() with { To = regular.To, Amount = regular.Amount },
        Irregularity.NonceLeap => regular with { Nonce = NextNonce(regular.From, 1 + draws.NextInt64(NonceLeapMax)) },
        Irregularity.LargeAmount => regular with { Amount = draws.NextInt64(2 * LedgerSetup.InitialBalance) },
        Irregularity.Invalid when regular.Amount % 2 == 0 => regular with { From = -1 },
        Irregularity.Invalid => regular with { Amount = -regular.Amount },
        _ => regular,
    };
}
