using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Aurigraph.Applications.Mixes;
using Aurigraph.Units;

namespace Aurigraph.Applications;

/// <summary>A transaction that an application is making, and the seeded random numbers to make it from. Not thread-safe.</summary>
public sealed class TransactionDraft
{
    private readonly Func<long> _nextAccount;
    private readonly List<int> _writes = [], _reads = [];
    private readonly List<byte> _data = [];

    internal TransactionDraft(SeededGenerator draws, Func<long> nextAccount, long accounts) =>
        (Draws, _nextAccount, AccountCount) = (draws, nextAccount, checked((int)accounts));

    /// <summary>The number of accounts: <c>workload.accounts.count</c>. They are numbered from 0.</summary>
    public int AccountCount { get; }

    /// <summary>The account that will sign the transaction. It is drawn like <see cref="NextAccount"/>.</summary>
    public int Signer { get; private set; }

    /// <summary>The position of the transaction's kind in <see cref="IApplication.Kinds"/>; 0 unless it is set.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is not from 0 to 31.</exception>
    public int Kind
    {
        get;
        set => field = value is >= 0 and < TransactionMix.KindsMax ? value
            : throw new ArgumentOutOfRangeException(nameof(value), value, $"A kind is a number from 0 to {TransactionMix.KindsMax - 1}.");
    }

    internal SeededGenerator Draws { get; }

    /// <summary>What has been made so far. The next change of the draft invalidates it.</summary>
    internal Transaction Made => new()
    {
        Kind = Kind,
        Signer = Signer,
        Writes = CollectionsMarshal.AsSpan(_writes),
        Reads = CollectionsMarshal.AsSpan(_reads),
        Data = CollectionsMarshal.AsSpan(_data),
    };

    /// <summary>Draws an account, with the popularity that <c>workload.accounts.skew</c> states.</summary>
    public int NextAccount() => (int)_nextAccount();

    /// <summary>Draws a number from 0 up to, but not including, a limit.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The limit is not positive.</exception>
    public int NextNumber(int limit) => (int)Draws.NextInt64(limit);

    /// <summary>Names accounts that the transaction may read and change.</summary>
    /// <exception cref="ArgumentException">An account does not exist, or there are more than 128 in all.</exception>
    public void Writes(params ReadOnlySpan<int> accounts) => Name(_writes, accounts);

    /// <summary>Names accounts that the transaction only reads.</summary>
    /// <exception cref="ArgumentException">An account does not exist, or there are more than 128 in all.</exception>
    public void Reads(params ReadOnlySpan<int> accounts) => Name(_reads, accounts);

    /// <summary>Appends a number to the data, as eight bytes in little-endian order.</summary>
    /// <exception cref="ArgumentException">The data would exceed 16 MB.</exception>
    public void Add(long number)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, number);
        Add(bytes);
    }

    /// <summary>Appends bytes to the data.</summary>
    /// <exception cref="ArgumentException">The data would exceed 16 MB.</exception>
    public void Add(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > CallLimits.BytesMax - _data.Count)
            throw new ArgumentException($"A transaction has at most {CallLimits.BytesMax} bytes of data.", nameof(bytes));
        _data.AddRange(bytes);
    }

    /// <summary>Empties the draft for the next transaction.</summary>
    internal void Begin(long signer)
    {
        (Signer, Kind) = ((int)signer, 0);
        _writes.Clear();
        _reads.Clear();
        _data.Clear();
    }

    private void Name(List<int> named, ReadOnlySpan<int> accounts)
    {
        if (accounts.IndexOfAnyExceptInRange(0, AccountCount - 1) is >= 0 and int wrong)
            throw new ArgumentException($"There is no account {accounts[wrong]} among {AccountCount} accounts.", nameof(accounts));
        if (named.Count + accounts.Length > CallLimits.AccountsMax)
            throw new ArgumentException($"A transaction has at most {CallLimits.AccountsMax} writes, and as many reads.", nameof(accounts));
        named.AddRange(accounts);
    }
}
