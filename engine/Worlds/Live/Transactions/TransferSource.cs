using System.Buffers;
using Aurigraph.Experiment;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Live.Transactions;

/// <summary>Creates the transactions of one driver: the mix of the scenario, or transfers of small amounts between accounts drawn by
/// popularity. Each has its own nonce, and is signed if the scenario has signatures. Not thread-safe.</summary>
public sealed class TransferSource
{
    private const long MaxAmount = 100;

    /// <summary>Waking other threads pays only for this many signatures. A driver that falls behind soon has such groups.</summary>
    private const int ParallelMin = 32;

    /// <summary>A lane that finds no call of its own in so many draws sends the last one, whose nonce may then be too old.</summary>
    private const int RedrawsMax = 1_000;

    private readonly ExperimentDefinition _experiment;
    private readonly uint _driver;
    private readonly int _payload;
    private readonly AccountKeys? _keys;
    private readonly AccountDraw _accounts;
    private readonly SeededGenerator _amounts;
    private readonly ulong _first;
    private readonly PayerLane? _lane;
    private readonly long _accountCount;
    private readonly MixSource? _mix;
    private readonly ArrayBufferWriter<byte> _buffer = new();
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
        _mix = MixSource.Of(experiment, seeds.Derive("mix", driver));
        _first = lane?.SerialBase ?? (experiment.Storage.Nonces == NonceRule.Ordered ? 0 : (ulong)driver << 40);
    }

    /// <summary>Size of a plain transfer in bytes.</summary>
    public int Size { get; }

    /// <summary>Size of the largest transaction in bytes.</summary>
    public int LargestSize => (int)_experiment.LargestTransactionBytes;

    /// <summary>Mean size of a transaction in bytes.</summary>
    public int MeanSize => (int)_experiment.TransactionBytes;

    /// <summary>Nonce of the first transaction, or its serial number in a <see cref="PayerLane"/>. The others follow in
    /// sequence.</summary>
    public ulong FirstNonce => _first + 1;

    /// <summary>Creates the next transactions, one after the other in one array. Many are signed on all cores.</summary>
    /// <param name="count">Their number; not negative.</param>
    /// <param name="room">The bytes that the array has before them, for the caller to fill.</param>
    public byte[] Next(int count, int room = 0)
    {
        byte[] content = Unsigned(count, room);
        if (_keys is null)
            return content;
        Range[] ranges = new TransactionRanges(content.AsSpan(room), Size).ToArray();
        void SignOne(Range range) => Sign(content.AsSpan(room)[range]);
        if (count < ParallelMin)
            Array.ForEach(ranges, SignOne);
        else
            Parallel.ForEach(ranges, SignOne);
        return content;
    }

    /// <summary>Draws the payments that this source has made once more, with their nonces or serial numbers. A transaction of a mix makes
    /// at least one, if only of nothing. Not for the user's own application.</summary>
    internal IEnumerable<(ulong Serial, Transfer Transfer)> Again()
    {
        var twin = new TransferSource(_experiment, null, _driver, _lane);
        while (twin._made < _made)
        {
            Transfer head = twin.Draw();
            yield return (_first + twin._made, twin._mix is null ? head : head with { Amount = 0 });
            twin._mix?.Draw(head.From);
            for (int write = 1; write < twin._mix?.Drawn.Writes.Length; write++)
                yield return (_first + twin._made, head with { To = twin._mix.Drawn.Writes[write], Amount = twin._mix.Drawn.Number(0) });
        }
    }

    private byte[] Unsigned(int count, int room)
    {
        if (_mix is null)
        {
            byte[] transfers = GC.AllocateUninitializedArray<byte>(room + (count * Size));
            for (int at = room; at < transfers.Length; at += Size)
                Draw().Write(transfers.AsSpan(at, Size));
            return transfers;
        }
        _buffer.ResetWrittenCount();
        for (int i = 0; i < count; i++)
        {
            Transfer head = Draw();
            DrawCall(_mix, head.From);
            _mix.Write(_buffer.GetSpan(_mix.Length)[.._mix.Length], head.Nonce);
            _buffer.Advance(_mix.Length);
        }
        byte[] content = GC.AllocateUninitializedArray<byte>(room + _buffer.WrittenCount);
        _buffer.WrittenSpan.CopyTo(content.AsSpan(room));
        return content;
    }

    /// <summary>An application may choose a signer whose ordered nonces belong to another lane. That call is left to the other lane.
    /// </summary>
    private void DrawCall(MixSource mix, long payer)
    {
        mix.Draw(payer);
        for (int left = RedrawsMax; left > 0 && _lane is { } lane && mix.Drawn.Signer % lane.Count != lane.Index; left--)
            mix.Draw(payer);
    }

    private Transfer Draw()
    {
        var transfer = new Transfer(_accounts.Next(), _accounts.Next(), 1 + _amounts.NextInt64(MaxAmount), _first + ++_made);
        return _lane is { } lane
            ? transfer with { From = lane.PayerNear(transfer.From, _accountCount), Nonce = PayerLane.NonceOf(transfer.Nonce) }
            : transfer;
    }

    private void Sign(Span<byte> transaction) => _keys?.Sign(Transfer.Read(transaction).From, transaction);
}
