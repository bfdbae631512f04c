using System.Globalization;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Intake;

/// <summary>A transaction that arrived alone, with its status. The node's loop changes it, and any thread reads it.</summary>
/// <param name="key">The first 128 bits of its SHA-256.</param>
/// <param name="bytes">The whole transaction.</param>
/// <param name="due">The instant from which its finality counts.</param>
/// <param name="admitted">When it was admitted.</param>
internal sealed class TrackedTransaction(UInt128 key, byte[] bytes, VirtualTime due, DateTime admitted) : IStatusSource
{
    // Null once the bytes are in the group. Each volatile field is written after those that it vouches for.
    private volatile byte[]? _alone = bytes;
    private GatheredGroup? _group;
    private int _place;
    private volatile Stage _stage;
    private DateTime _final;
    private TransferResult _result;
    private LogIndex _index;

    private enum Stage : byte
    {
        Pending,
        Rejected,
        Final,
        Executed,
    }

    public UInt128 Key => key;

    public VirtualTime Due => due;

    public bool IsRejected => _stage == Stage.Rejected;

    public ReadOnlyMemory<byte> Bytes => _alone is { } alone ? alone : _group!.BytesAt(_place);

    /// <inheritdoc/>
    public string Id => key.ToString("x32", CultureInfo.InvariantCulture);

    /// <inheritdoc/>
    public TransactionStatus Status => _stage switch
    {
        Stage.Pending => new(Id, "PENDING", new DateTimeOffset(admitted), null, Bytes),
        Stage.Rejected => new(Id, "REJECTED", new DateTimeOffset(admitted), null, Bytes),
        Stage.Final => Final(result: default, LogIndex.Zero),
        _ => Final(_result, _index),
    };

    public void MoveTo(GatheredGroup group, int place)
    {
        (_group, _place) = (group, place);
        _alone = null;
    }

    public void OnRejected() => _stage = Stage.Rejected;

    public void OnFinal(DateTime at)
    {
        _final = at;
        _stage = Stage.Final;
    }

    public void OnExecuted(TransferResult result, LogIndex index)
    {
        (_result, _index) = (result, index);
        _stage = Stage.Executed;
    }

    private TransactionStatus Final(TransferResult result, LogIndex index) =>
        new(Id, "FINALIZED", new DateTimeOffset(admitted), new DateTimeOffset(_final), Bytes)
        {
            Result = result,
            Index = index,
            NonceStatus = _group!.Table.OrdersNonces ? OutcomeWords.NonceStatusOf(result.Outcome) : null,
        };
}
