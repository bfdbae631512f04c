using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>The ways in which a <see cref="RudeClient"/> changes one part of a call. They know nothing about the application, and favour
/// the values at which checks are usually wrong or missing.</summary>
/// <param name="draws">The source of randomness.</param>
/// <param name="accounts">The number of accounts; at least 1.</param>
internal sealed class CallChanges(SeededGenerator draws, int accounts)
{
    private const int AddedBytesMax = 16;

    /// <summary>Most data consists of the numbers of <see cref="TransactionDraft.Add(long)"/>.</summary>
    private const double WholeNumberShare = 0.8;

    /// <summary>Chooses another kind, if there is one.</summary>
    public void ChangeKind(CopiedCall call, int kinds) => call.Kind = (call.Kind + 1 + Below(Math.Max(1, kinds - 1))) % kinds;

    /// <summary>Replaces an account, or else adds, drops, swaps or moves one.</summary>
    public void ChangeAccounts(CopiedCall call)
    {
        int[] named = [.. call.Writes, .. call.Reads];
        if (named.Length == 0)
        {
            OneOf(call.Writes, call.Reads).Add(AccountLike(call.Signer, call.Signer, [call.Signer]));
            return;
        }
        int place = Below(named.Length);
        (List<int> list, List<int> other, int at) =
            place < call.Writes.Count ? (call.Writes, call.Reads, place) : (call.Reads, call.Writes, place - call.Writes.Count);
        switch (Below(8))
        {
            case 0 when list.Count < CallLimits.AccountsMax:
                list.Insert(Below(list.Count + 1), AccountLike(list[at], call.Signer, named));
                break;
            case 1:
                list.RemoveAt(at);
                break;
            case 2 when list.Count > 1:
                int second = (at + 1 + Below(list.Count - 1)) % list.Count;
                (list[at], list[second]) = (list[second], list[at]);
                break;
            case 3 when other.Count < CallLimits.AccountsMax:
                other.Add(list[at]);
                list.RemoveAt(at);
                break;
            default:
                list[at] = AccountLike(list[at], call.Signer, named);
                break;
        }
    }

    /// <summary>Replaces a key, or else adds, drops, swaps or moves one.</summary>
    /// <param name="call">The call.</param>
    /// <param name="another">Another call of the load, whose keys are likely to exist.</param>
    public void ChangeKeys(CopiedCall call, CopiedCall another)
    {
        string[] known = [.. call.WriteKeys, .. call.ReadKeys, .. another.WriteKeys, .. another.ReadKeys];
        bool isWrite = Below(call.WriteKeys.Count + call.ReadKeys.Count + 1) <= call.WriteKeys.Count;
        (List<string> list, List<string> other) = isWrite ? (call.WriteKeys, call.ReadKeys) : (call.ReadKeys, call.WriteKeys);
        int at = Below(Math.Max(1, list.Count));
        switch (list.Count == 0 ? 0 : Below(8))
        {
            case 0 when list.Count < RecordLimits.KeysCeiling:
                list.Insert(at, KeyLike(known));
                break;
            case 1:
                list.RemoveAt(at);
                break;
            case 2:
                (list[at], list[^1]) = (list[^1], list[at]);
                break;
            case 3 when other.Count < RecordLimits.KeysCeiling:
                other.Add(list[at]);
                list.RemoveAt(at);
                break;
            default:
                list[at] = KeyLike(known);
                break;
        }
    }

    /// <summary>Replaces a number of eight bytes, or a narrower field at any offset. Empty data gets a number.</summary>
    public void ChangeNumbers(CopiedCall call)
    {
        if (call.Data.Count == 0)
            call.Data.AddRange(new byte[sizeof(long)]);
        Span<byte> data = CollectionsMarshal.AsSpan(call.Data);
        if (data.Length >= sizeof(long) && draws.NextDouble() < WholeNumberShare)
        {
            Span<byte> number = data[(Below(data.Length / sizeof(long)) * sizeof(long))..];
            BinaryPrimitives.WriteInt64LittleEndian(number, NumberLike(BinaryPrimitives.ReadInt64LittleEndian(number)));
            return;
        }
        Span<byte> rest = data[Below(data.Length)..];
        Span<byte> field = rest[..Math.Min(rest.Length, OneOf(1, 2, 4))];
        // In little-endian order, these include 0, -1, and the least and the largest signed value.
        field.Fill(OneOf<byte>(0x00, 0xFF));
        field[^1] = OneOf<byte>(0x00, 0x7F, 0x80, 0xFF, (byte)Below(256));
    }

    /// <summary>Cuts the data short, or appends random bytes.</summary>
    public void ChangeLength(CopiedCall call)
    {
        if (call.Data.Count > 0 && Below(3) > 0)
        {
            int kept = Below(call.Data.Count);
            call.Data.RemoveRange(kept, call.Data.Count - kept);
            return;
        }
        for (int added = 1 + Below(AddedBytesMax); added > 0; added--)
            call.Data.Add((byte)Below(256));
    }

    private int AccountLike(int account, int signer, int[] named) => OneOf(
        Below(accounts), Below(accounts), OneOf(named), OneOf(named), signer,
        (account + 1) % accounts, (account + accounts - 1) % accounts, OneOf(0, accounts - 1));

    /// <summary>Mostly one of the known keys. Otherwise one that looks like it, or that is not valid.</summary>
    private string KeyLike(string[] known)
    {
        string key = known.Length == 0 ? "key" : OneOf(known);
        return Below(3) > 0 ? key : OneOf(key + "0", "0" + key, key.ToUpperInvariant(), "", key + new string('x', RecordKeys.BytesMax));
    }

    private long NumberLike(long number)
    {
        const long Balance = LedgerSetup.InitialBalance;
        long power = 1L << Below(63);
        return unchecked(Below(4) switch
        {
            0 => OneOf(0, -1, -number, -number, -Balance),
            1 => OneOf(1, Balance, Balance + 1, 2 * Balance, Balance / 2, 1_000 * number),
            // Sums overflow with these,
            2 => OneOf(long.MaxValue, long.MaxValue - number, long.MinValue, long.MinValue + number, int.MaxValue),
            // and products or conversions to a narrower type with these.
            _ => OneOf(power, power + number, (1L << 62) + number, (1L << 32) + number, 1L << 31, (long)draws.NextUInt64()),
        });
    }

    private T OneOf<T>(params ReadOnlySpan<T> values) => values[Below(values.Length)];

    private int Below(int limit) => (int)draws.NextInt64(limit);
}
