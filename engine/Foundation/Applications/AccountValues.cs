using Aurigraph.Applications.Mixes;

namespace Aurigraph.Applications;

/// <summary>The values of the accounts and records that one transaction names. They are valid only during the call that gets
/// them.</summary>
public sealed partial class AccountValues
{
    // The writes come first. An account that is named twice has its value at its first place.
    private readonly int[] _accounts = new int[2 * CallLimits.AccountsMax];
    private readonly long[] _values = new long[2 * CallLimits.AccountsMax];
    private int _writes;
    private int _count;

    internal AccountValues()
    {
    }

    /// <summary>The sum of the values. An account that is named twice counts once.</summary>
    public Int128 Total
    {
        get
        {
            Int128 total = 0;
            for (int place = 0; place < _count; place++)
                total += PlaceOf(_accounts[place], _count) == place ? _values[place] : 0;
            return total;
        }
    }

    /// <summary>A number for the client, which finds it in the status of an applied or declined transaction. It begins at 0, which stands
    /// for no code.</summary>
    /// <exception cref="InvalidOperationException">The number is not from 0 to 65,535.</exception>
    public int ResultCode
    {
        get;
        set => field = value is >= 0 and <= ushort.MaxValue ? value : throw Fail($"A result code is a number from 0 to {ushort.MaxValue}.");
    }

    /// <summary>Why the last transaction was invalid; null if it was not.</summary>
    internal Exception? Failure { get; private set; }

    /// <summary>The accounts that the open transaction may change.</summary>
    internal ReadOnlySpan<int> Writes => _accounts.AsSpan(0, _writes);

    /// <summary>The value of an account.</summary>
    /// <exception cref="InvalidOperationException">The transaction does not name the account, or changes one that it only
    /// reads.</exception>
    public long this[int account]
    {
        get => _values[PlaceOf(account, _count)];
        set => _values[PlaceOf(account, _writes)] = value;
    }

    /// <summary>Takes the accounts and keys of a transaction. The caller fills the result with the values of its writes and then of
    /// its reads, and does the same with <see cref="Records"/>.</summary>
    internal Span<long> Open(scoped in Transaction transaction)
    {
        (_writes, _count, Failure) = (transaction.Writes.Length, transaction.Writes.Length + transaction.Reads.Length, null);
        ResultCode = 0;
        OpenRecords(transaction);
        transaction.Writes.CopyTo(_accounts);
        transaction.Reads.CopyTo(_accounts.AsSpan(_writes));
        return _values.AsSpan(0, _count);
    }

    /// <summary>Executes the open transaction, and returns whether its changes count. Only <see cref="MachineFailures"/> are thrown
    /// on, to stop the node.</summary>
    internal bool Run(IApplication application, scoped in Transaction transaction)
    {
        try
        {
            RequireValidKeys(application, transaction);
            return application.Execute(transaction, this) && Failure is null;
        }
        catch (Exception thrown) when (!MachineFailures.Include(thrown))
        {
            Failure ??= thrown;
            return false;
        }
    }

    private int PlaceOf(int account, int among) => _accounts.AsSpan(0, among).IndexOf(account) is >= 0 and int place ? place
        : throw Fail($"The transaction does not name account {account}{(among < _count ? " among its writes" : "")}.");

    /// <summary>The failure is kept, so it counts even if the application catches it.</summary>
    private Exception Fail(string problem) => Failure = new InvalidOperationException(problem);
}
