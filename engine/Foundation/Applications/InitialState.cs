using System.Runtime.ExceptionServices;
using System.Text;
using Aurigraph.Applications.Records;

namespace Aurigraph.Applications;

/// <summary>The state of a new ledger, as <see cref="IApplication.SetUp"/> writes it. It goes straight to disk, so it may be larger than
/// the memory, but it cannot be read back. It is valid only during that call.</summary>
public sealed class InitialState
{
    private readonly IStateWriter _writer;
    private readonly RecordLimits _limits;

    internal InitialState(Genesis genesis, IStateWriter writer) => (AccountCount, RecordCount, _writer, _limits) =
        (checked((int)genesis.Accounts), genesis.Records, writer, RecordLimits.Of(genesis.FirstVersion));

    /// <summary>The number of accounts: <c>workload.accounts.count</c>. They are numbered from 0.</summary>
    public int AccountCount { get; }

    /// <summary>The number of records that the scenario asks for: <c>workload.records.existing</c>. Number them from 0, so that
    /// <see cref="TransactionDraft.NextRecord"/> can draw them.</summary>
    public long RecordCount { get; }

    /// <summary>What the writer has thrown; null if nothing.</summary>
    internal ExceptionDispatchInfo? WriteFailure { get; private set; }

    /// <summary>Gives an account another first value than 1,000,000.</summary>
    /// <exception cref="ArgumentException">The account does not exist.</exception>
    public void Set(int account, long value)
    {
        if ((uint)account >= (uint)AccountCount)
            throw new ArgumentException($"There is no account {account} among {AccountCount} accounts.", nameof(account));
        Write(value, value => _writer.SetAccount(account, value));
    }

    /// <summary>Creates a record, or replaces its value.</summary>
    /// <exception cref="ArgumentException">The key is not valid, or the value exceeds <see cref="IApplication.RecordBytesMax"/>.
    /// </exception>
    public void Put(string key, ReadOnlySpan<byte> value)
    {
        RecordKeys.Require(key);
        if (_limits.ProblemOf(key, value.Length) is { } problem)
            throw new ArgumentException(problem, nameof(value));
        Write(value, value => _writer.PutRecord(key, value));
    }

    /// <summary>The same for a text, which is stored as UTF-8.</summary>
    /// <inheritdoc cref="Put(string, ReadOnlySpan{byte})" path="/exception"/>
    public void Put(string key, string text) => Put(key, Encoding.UTF8.GetBytes(text));

    private void Write<T>(T value, Action<T> write)
        where T : allows ref struct
    {
        WriteFailure?.Throw();
        try
        {
            write(value);
        }
        catch (Exception failure)
        {
            WriteFailure = ExceptionDispatchInfo.Capture(failure);
            throw;
        }
    }
}
