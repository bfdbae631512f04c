using Aurigraph.Experiment;
using Aurigraph.Experiment.Settings;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Live.Transactions;

/// <summary>Creates the transactions of one driver: transfers of small amounts between accounts drawn by popularity, each with its own
/// nonce, signed if the scenario has signatures. Not thread-safe.</summary>
public sealed class TransferSource
{
    private const long MaxAmount = 100;

    private readonly ExperimentDefinition _experiment;
    private readonly uint _driver;
    private readonly int _payload;
    private readonly AccountKeys? _keys;
    private readonly AccountDraw _accounts;
    private readonly SeededGenerator _amounts;
    private readonly ulong _first;
    private readonly PayerLane? _lane;
    private readonly long _accountCount;
    private ulong _made;

    /// <summary>Prepares the transactions of one driver.</summary>
    /// <param name="experiment">Defines the size of transactions, the accounts and the seed.</param>
    /// <param name="keys">Keys to sign with; null for no signatures.</param>
    /// <param name="driver">Number of the driver. It must be unique among all drivers of the scenario and all their runs, because the
    /// nonces depend on it.</param>
    /// <param name="lane">Where nonces are ordered, the payers and nonces to use. Without it, nonces there count from 1, so that they
    /// make no other transfer too old.</param>
    public TransferSource(ExperimentDefinition experiment, AccountKeys? keys, uint driver, PayerLane? lane = null)
    {
        (_experiment, _driver, _lane, _accountCount) = (experiment, driver, lane, experiment.Workload.Accounts.Count);
        _payload = (int)experiment.Workload.TransactionSize.Bytes;
        _keys = keys;
        Size = _payload + (keys?.Scheme.SignatureSize ?? 0);
        var seeds = new SeededGenerator(experiment.Seed);
        _accounts = new AccountDraw(experiment.Workload.Accounts, seeds.Derive("accounts", driver));
        _amounts = seeds.Derive("amounts", driver);
        _first = lane?.SerialBase ?? (experiment.Storage.Nonces == NonceRule.Ordered ? 0 : (ulong)driver << 40);
    }

    /// <summary>Size of a transaction in bytes.</summary>
    public int Size { get; }

    /// <summary>Nonce of the first transaction, or its serial number in a <see cref="PayerLane"/>. The others follow in
    /// sequence.</summary>
    public ulong FirstNonce => _first + 1;

    /// <summary>Creates the next transactions, one after the other in one array.</summary>
    public byte[] Next(int count)
    {
        byte[] content = new byte[count * Size];
        Write(content);
        return content;
    }

    /// <summary>Fills memory with the next transactions.</summary>
    /// <param name="bytes">Memory to overwrite. Its length must be a multiple of <see cref="Size"/>.</param>
    public void Write(Span<byte> bytes)
    {
        for (int at = 0; at < bytes.Length; at += Size)
            WriteOne(bytes.Slice(at, Size));
    }

    /// <summary>Like <see cref="Write"/>, but signs on all cores. For use before the load begins.</summary>
    public void WriteOnAllCores(Memory<byte> bytes)
    {
        for (int at = 0; at < bytes.Length; at += Size)
            Draw().Write(bytes.Span.Slice(at, Size));
        Parallel.For(0, bytes.Length / Size, i =>
        {
            Span<byte> transaction = bytes.Span.Slice(i * Size, Size);
            _keys?.Sign(Transfer.Read(transaction).From, transaction);
        });
    }

    /// <summary>Draws the transfers that this source has made once more, with their nonces or serial numbers.</summary>
    internal IEnumerable<(ulong Serial, Transfer Transfer)> Again()
    {
        var twin = new TransferSource(_experiment, null, _driver, _lane);
        while (twin._made < _made)
            yield return (_first + twin._made + 1, twin.Draw());
    }

    private Transfer Draw()
    {
        var transfer = new Transfer(_accounts.Next(), _accounts.Next(), 1 + _amounts.NextInt64(MaxAmount), _first + ++_made);
        return _lane is { } lane
            ? transfer with { From = lane.PayerNear(transfer.From, _accountCount), Nonce = PayerLane.NonceOf(transfer.Nonce) }
            : transfer;
    }

    private void WriteOne(Span<byte> bytes)
    {
        Transfer transfer = Draw();
        transfer.Write(bytes);
        _keys?.Sign(transfer.From, bytes);
    }
}
