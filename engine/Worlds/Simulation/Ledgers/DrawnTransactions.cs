using System.Buffers;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Transactions;
using Aurigraph.Simulation.Clients;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Gives the transactions of simulated clients their bytes. A regular one pays a small amount with the next nonce of its payer.
/// The share <c>simulation.irregular</c> is of the kinds that a ledger must skip, refuse or treat specially.</summary>
/// <param name="experiment">Defines the size of transactions and the accounts.</param>
/// <param name="draws">The source of randomness.</param>
/// <param name="rude">Changes some calls; null if none is changed.</param>
internal sealed class DrawnTransactions(ExperimentDefinition experiment, SeededGenerator draws, RudeClient? rude = null)
{
    /// <summary>The name of the kind of transaction that deploys a contract.</summary>
    public const string Deployment = "deployment";

    /// <summary>A kind that is rarer than one in so many transactions may be missed.</summary>
    private const int DrawsPerKindMax = 1_000;

    private const long AmountMax = 100;
    private const int RememberedMax = 500;

    /// <summary>So many of the first transactions are never forgotten, so that some repeats come after any number of others.</summary>
    private const int RememberedForEver = 100;

    /// <summary>Further than the window of nonces reaches.</summary>
    private const long NonceLeapMax = 100;

    /// <summary>So few short contracts never reach the store's limit on bytes, which the plain model therefore need not know.</summary>
    private const int ContractKinds = 20;

    private readonly AccountDraw _accounts = new(experiment.Workload.Accounts, draws.Derive("accounts"));
    private readonly int _unsigned = (int)experiment.Workload.TransactionSize.Bytes;
    private readonly int _size = (int)experiment.TransferBytes;
    private readonly long? _reservedPayer = RecipeClient.PayerOf(experiment);
    private readonly Dictionary<long, ulong> _nonces = [];
    private readonly List<Transfer> _earlier = [];
    private readonly List<byte[]> _earlierOfMix = [];
    private readonly MixSource? _mix = MixSource.Of(experiment, draws.Derive("mix"));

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

    /// <summary>Returns a regular transaction of each kind that the scenario has, and the deployment of a contract.</summary>
    public IEnumerable<(string Kind, byte[] Bytes)> OneOfEachKind()
    {
        if (_mix is null)
            yield return ("transfer", Encoded(Regular()));
        foreach ((int number, TransactionKind kind) in (experiment.Workload.Mix?.Kinds ?? []).Index())
        {
            if (TryDraw(_mix!, number))
                yield return ($"transaction of kind {kind.Name}", Encoded(_mix!, NextNonce(_mix!.Drawn.Signer, 1)));
        }
        long payer = NextPayer();
        if (NewDeployment(payer, NextNonce(payer, 1)) is { } deployment)
            yield return (Deployment, deployment);
    }

    /// <summary>Returns a group with the same times, and with content.</summary>
    public TransactionGroup Fill(TransactionGroup group)
    {
        ArrayBufferWriter<byte> content = new((int)(group.Count * experiment.TransactionBytes));
        for (int i = 0; i < group.Count; i++)
            content.Write(_mix is null ? NextTransfer() : NextOf(_mix));
        return new TransactionGroup(group.Scheduled.ToArray(), content.WrittenMemory, group.Submitter)
        {
            Attempt = group.Attempt,
            Shapes = TransactionShape.AllOf(content.WrittenMemory, _size),
        };
    }

    /// <summary>Draws whether a client also asks for an account, and returns its number; null if not.</summary>
    public long? DrawQuestion() => IsIrregular() ? _earlier.Count > 0 ? Earlier().From : _accounts.Next() : null;

    /// <summary>The key of a record that the last call has named, for a client to ask for; null if it has named none.</summary>
    public string? LastKey() => _mix is not null && _mix.Drawn is { KeyCount: > 0 } call
        ? call.WriteKeys is [var written, ..] ? written : call.ReadKeys[0] : null;

    private bool IsIrregular() => experiment.Simulation.Irregular > 0 && draws.NextDouble() < experiment.Simulation.Irregular;

    private Transfer Earlier() => _earlier[(int)draws.NextInt64(_earlier.Count)];

    private ulong NextNonce(long payer, long step) => _nonces[payer] = _nonces.GetValueOrDefault(payer) + (ulong)step;

    private Transfer Regular()
    {
        long payer = NextPayer();
        return new Transfer(payer, _accounts.Next(), 1 + draws.NextInt64(AmountMax), NextNonce(payer, 1));
    }

    private byte[] NextTransfer()
    {
        Transfer regular = Regular();
        Irregularity? kind = _earlier.Count > 0 ? DrawIrregularity() : null;
        if (kind == Irregularity.Deployment && NewDeployment(regular.From, regular.Nonce) is { } deployment)
            return deployment;
        Transfer transfer = Changed(regular, kind);
        byte[] transaction = Encoded(transfer);
        if (kind == Irregularity.Forged && _mayForge)
            MarkedSignatures.Forge(transaction);
        if (kind != Irregularity.Invalid)
            Remember(_earlier, transfer);
        return transaction;
    }

    /// <summary>Returns null if a plain transfer has no room for code.</summary>
    private byte[]? NewDeployment(long payer, ulong nonce)
    {
        if (_mix is not null)
            return ContractDeployment.AsCall(payer, nonce, new byte[1 + draws.NextInt64(ContractKinds)], _size - _unsigned);
        if (ContractDeployment.Room(_unsigned) is not (> 0 and int room))
            return null;
        byte[] transaction = new byte[_size];
        byte[] code = new byte[Math.Min(room, 1 + draws.NextInt64(ContractKinds))];
        ContractDeployment.Write(transaction.AsSpan(0, _unsigned), payer, nonce, code);
        return transaction;
    }

    private bool TryDraw(MixSource mix, int kind)
    {
        for (int left = DrawsPerKindMax; left > 0; left--)
        {
            mix.Draw(NextPayer());
            if (mix.Drawn.Kind == kind)
                return true;
        }
        return false;
    }

    private byte[] Encoded(Transfer transfer)
    {
        byte[] transaction = new byte[_size];
        transfer.Write(transaction);
        return transaction;
    }

    private byte[] NextOf(MixSource mix)
    {
        Irregularity? kind = _earlierOfMix.Count > 0 ? DrawIrregularity() : null;
        byte[] earlier = kind is null ? [] : _earlierOfMix[(int)draws.NextInt64(_earlierOfMix.Count)];
        if (kind == Irregularity.Repeated)
            return earlier;
        long payer = kind == Irregularity.NonceReused ? Transfer.Read(earlier).From : NextPayer();
        long step = kind == Irregularity.NonceLeap ? 1 + draws.NextInt64(NonceLeapMax) : 1;
        if (kind == Irregularity.Deployment)
            return NewDeployment(payer, NextNonce(payer, step))!;
        // About half of the accounts are below their initial balance, so with that minimum the order of reads and writes matters.
        long amount = kind == Irregularity.LargeAmount ? draws.NextInt64(2 * LedgerSetup.InitialBalance) : 1 + draws.NextInt64(AmountMax);
        mix.Draw(payer, (kind == Irregularity.Invalid ? -amount : amount, IsIrregular() ? LedgerSetup.InitialBalance : 0));
        ulong nonce = kind == Irregularity.NonceReused ? Transfer.Read(earlier).Nonce : NextNonce(mix.Drawn.Signer, step);
        byte[] transaction = rude?.Replace(mix.Drawn, nonce) ?? Encoded(mix, nonce);
        if (kind == Irregularity.Forged && _mayForge)
            MarkedSignatures.Forge(transaction);
        Remember(_earlierOfMix, transaction);
        return transaction;
    }

    private static byte[] Encoded(MixSource mix, ulong nonce)
    {
        byte[] transaction = new byte[mix.Length];
        mix.Write(transaction, nonce);
        return transaction;
    }

    private long NextPayer() => _accounts.Next() is var drawn && drawn == _reservedPayer ? 0 : drawn;

    private Irregularity? DrawIrregularity() => IsIrregular() ? (Irregularity)draws.NextInt64((long)Irregularity.Forged + 1) : null;

    private void Remember<T>(List<T> earlier, T transaction)
    {
        if (earlier.Count < RememberedMax)
            earlier.Add(transaction);
        else if ((int)draws.NextInt64(RememberedMax) is >= RememberedForEver and int place)
            earlier[place] = transaction;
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
