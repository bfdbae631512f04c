using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Ledger;

/// <summary>The most recently executed transfers with their outcomes. The oldest is forgotten first. No answer rests on a hash, except
/// on the digest that a call or a deployment has in place of an amount. Not thread-safe.
/// <para>Adding only appends to a ring, because a cache miss for each transfer would slow the ledger down. A search first indexes what
/// was added since the last one, so a node that sees no duplicate has no index, and no transfer is indexed twice.</para></summary>
/// <param name="capacity">The number of transfers to remember; at least 1. Each takes 24 bytes, and 6 more in the index.</param>
/// <param name="accounts">The accounts of the ledger.</param>
/// <param name="pieceLength">The transfers in a piece of the ring.</param>
internal sealed class ExecutedTransfers(int capacity, AccountSettings accounts, int pieceLength = ExecutedTransfers.PieceLength)
{
    /// <summary>The ring grows in pieces, so that a node with little load does not hold all of it.</summary>
    public const int PieceLength = 4_096;

    /// <summary>The pieces of a larger ring are pinned, because the garbage collector would copy each of them twice.</summary>
    private const int MovedPiecesMax = 64;

    private const int TransfersPerBucket = 4;
    private const ulong Golden = 0x9E3779B97F4A7C15;

    /// <summary>Chance never fills a bucket so far. Nonces that are chosen to collide get no answer, and stall nobody.</summary>
    private const int StepsMax = 256;

    private readonly Entry[]?[] _pieces = new Entry[]?[((capacity - 1) / pieceLength) + 1];

    // Transfers are numbered from 1. A bucket holds the number of its newest transfer, and each place the distance to the previous one
    // in its bucket. A search ends at a number that is too old, so nothing is ever removed.
    private long[] _buckets = [];
    private int[] _distances = [];
    private long _added;
    private long _indexed;
    private int _nextPlace;

    private long Forgotten => Math.Max(0, _added - capacity);

    /// <summary>Remembers a transfer that was executed, with the result code of a call.</summary>
    public void Add(in Transfer transfer, TransferOutcome outcome, ushort code = 0)
    {
        // No transfer of an unknown payer uses a nonce, and none is paid.
        if ((ulong)transfer.From >= (ulong)accounts.Count)
            return;
        (int number, int place) = Math.DivRem(_nextPlace, pieceLength);
        Entry[] piece = _pieces[number] ??= GC.AllocateArray<Entry>(pieceLength, pinned: capacity > MovedPiecesMax * PieceLength);
        piece[place] = Entry.Of(transfer, outcome, code);
        _nextPlace = _nextPlace + 1 == capacity ? 0 : _nextPlace + 1;
        _added++;
    }

    /// <summary>Says what came before a transfer that the ledger has skipped, and its result code if it was the same call.</summary>
    public (EarlierTransfer Earlier, ushort Code) Before(in Transfer skipped)
    {
        if ((ulong)skipped.From >= (ulong)accounts.Count)
            return default;
        var sought = Entry.Of(skipped, TransferOutcome.Unknown, code: 0);
        if (Find(sought) is not { } found)
            return default;
        // An entry has the whole payee only if that is an account, as it is in every transfer that was applied or uncovered.
        bool wasValid = found.Outcome is TransferOutcome.Applied or TransferOutcome.Uncovered;
        if (!found.PaysLike(sought) || (found.HasPayee && wasValid != skipped.IsWithin(accounts)))
            return (accounts.HasNonces ? EarlierTransfer.Other : EarlierTransfer.Unknown, 0);
        EarlierTransfer earlier = found.Outcome switch
        {
            TransferOutcome.Applied => EarlierTransfer.Applied,
            TransferOutcome.Uncovered => EarlierTransfer.Uncovered,
            TransferOutcome.Invalid when !found.HasPayee => EarlierTransfer.Invalid,
            TransferOutcome.NoTransfer => EarlierTransfer.NoTransfer,
            _ => EarlierTransfer.Unknown,
        };
        return (earlier, found.Code);
    }

    /// <summary>Returns the newest entry for which the ledger skips another: with ordered nonces the one with its payer and nonce, and
    /// otherwise an equal one.</summary>
    private Entry? Find(in Entry sought)
    {
        Index();
        long number = _buckets[BucketOf(sought)];
        for (int step = 0; step < StepsMax && number > Forgotten; step++)
        {
            int place = PlaceOf(number);
            Entry entry = At(place);
            if (entry.Payer == sought.Payer && entry.Nonce == sought.Nonce && (accounts.HasNonces || entry.PaysLike(sought)))
                return entry;
            number -= _distances[place];
        }
        return null;
    }

    private void Index()
    {
        if (_buckets.Length == 0)
            (_buckets, _distances) = (new long[(capacity / TransfersPerBucket) + 1], new int[capacity]);
        long first = Math.Max(_indexed, Forgotten) + 1;
        int place = PlaceOf(first);
        for (long number = first; number <= _added; number++)
        {
            ref long newest = ref _buckets[BucketOf(At(place))];
            _distances[place] = (int)Math.Min(number - newest, capacity);
            newest = number;
            place = place + 1 == capacity ? 0 : place + 1;
        }
        _indexed = _added;
    }

    private int PlaceOf(long number) => (int)((number - 1) % capacity);

    private ref Entry At(int place) => ref _pieces[place / pieceLength]![place % pieceLength];

    /// <summary>Fibonacci hashing. The shift keeps regular payers and nonces from falling into few buckets.</summary>
    private int BucketOf(in Entry entry)
    {
        ulong payment = accounts.HasNonces ? 0 : (((ulong)entry.Payee * Golden) + (ulong)entry.Amount) * Golden;
        ulong hash = (((payment + (ulong)entry.Payer) * Golden) + entry.Nonce) * Golden;
        return (int)Math.BigMul((hash ^ (hash >> 32)) * Golden, (ulong)_buckets.Length, out _);
    }

    /// <summary>A transfer in 24 bytes. A live ledger has fewer than 2^30 accounts, so payer, payee and outcome share one number.
    /// <para>A call or a deployment has a negative payee, which states its length and kind. That is mixed into its digest, and the
    /// result code takes the place of the payee. The sign bit marks such an entry.</para></summary>
    private readonly record struct Entry(long Packed, long Amount, ulong Nonce)
    {
        private const int AccountBits = 30;
        private const long AccountMask = (1L << AccountBits) - 1;

        public bool HasPayee => Packed >= 0;

        public long Payer => Packed & AccountMask;

        public long Payee => HasPayee ? (Packed >> AccountBits) & AccountMask : -1;

        public ushort Code => HasPayee ? default : (ushort)(Packed >> AccountBits);

        public TransferOutcome Outcome => (TransferOutcome)((Packed & long.MaxValue) >> (2 * AccountBits));

        public static Entry Of(in Transfer transfer, TransferOutcome outcome, ushort code)
        {
            long packed = transfer.From | ((long)outcome << (2 * AccountBits));
            if (transfer.To >= 0)
                return new Entry(packed | ((transfer.To & AccountMask) << AccountBits), transfer.Amount, transfer.Nonce);
            long digest = transfer.Amount + (long)((ulong)transfer.To * Golden);
            return new Entry(packed | ((long)code << AccountBits) | long.MinValue, digest, transfer.Nonce);
        }

        public bool PaysLike(in Entry other) => Payee == other.Payee && Amount == other.Amount;
    }
}
