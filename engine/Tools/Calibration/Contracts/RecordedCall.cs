using Aurigraph.Applications;

namespace Aurigraph.Calibration.Contracts;

/// <summary>A transaction with the values that its accounts had before it, so that it can be executed again and again.</summary>
internal sealed class RecordedCall
{
    /// <summary>See <see cref="IApplication"/>.</summary>
    private const long InitialValue = 1_000_000;

    private readonly int _signer;
    private readonly int[] _writes, _reads;
    private readonly byte[] _data;
    private readonly long[] _before;

    /// <summary>Copies a transaction.</summary>
    /// <param name="made">The transaction.</param>
    /// <param name="changed">The values of the accounts that earlier transactions changed.</param>
    public RecordedCall(Transaction made, IReadOnlyDictionary<int, long> changed)
    {
        (Kind, _signer, _writes, _reads, _data) = (made.Kind, made.Signer, [.. made.Writes], [.. made.Reads], [.. made.Data]);
        _before = [.. _writes.Concat(_reads).Select(account => changed.GetValueOrDefault(account, InitialValue))];
    }

    /// <summary>The position of its kind.</summary>
    public int Kind { get; }

    /// <summary>Executes it, and returns whether it took effect.</summary>
    public bool Run(IApplication application, AccountValues values)
    {
        var call = new Transaction { Kind = Kind, Signer = _signer, Writes = _writes, Reads = _reads, Data = _data };
        _before.CopyTo(values.Open(call));
        return values.Run(application, call);
    }
}
