using System.Numerics;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Storage;
using Aurigraph.Storage.Faults;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Injects one of the faults of a live run into a log, and checks that it does what it says. A fault without an effect would let
/// every run pass that relies on it.</summary>
/// <param name="bench">Open stores without waiting requests.</param>
/// <param name="draws">Chooses the fault.</param>
internal sealed class LogFaults(StoreBench bench, SeededGenerator draws)
{
    /// <summary>A torn write is a header of 32 bytes that announces as many more.</summary>
    private const int TornBytes = 64;

    /// <summary>Injects the fault and starts again. Returns whether the stores are open, with all that they had.</summary>
    /// <exception cref="BrokenContractException">The fault has another effect.</exception>
    public bool Inflict() => draws.OneOf<Func<bool>>(FlipBit, TearWrite, FillDisk)();

    private bool FlipBit()
    {
        bench.Stop();
        bench.Step("a flipped bit");
        SegmentFile[] segments = bench.SegmentsIn("log");
        bool hasProvenRecord = segments.Length > 1 || segments[0].Records()[^1].DurableTo > SegmentFile.HeaderBytes;
        byte[] before = Bytes();
        Require(LogDamage.FlipBit(bench.Folder) == hasProvenRecord, "the fault misjudges whether a record is known to be durable");
        byte[] after = Bytes();
        int same = before.AsSpan().CommonPrefixLength(after);
        bool isOneBit = same < before.Length && BitOperations.IsPow2(before[same] ^ after[same])
            && before.AsSpan(same + 1).SequenceEqual(after.AsSpan(same + 1));
        Require(hasProvenRecord ? isOneBit : same == before.Length, "the fault does not flip exactly one bit");
        Require(bench.Try() is CorruptStoreException == hasProvenRecord, "a start misjudges the flipped bit");
        return false;
    }

    private bool TearWrite()
    {
        bench.Stop();
        bench.Step("a torn write");
        SegmentFile last = bench.SegmentsIn("log")[^1];
        bool hasRoom = last.End + TornBytes <= last.Content.Length;
        Require(LogDamage.TearWrite(bench.Folder) == hasRoom, "the fault misjudges whether the segment has room");
        bench.Start();
        Excuses excuses = hasRoom ? new Excuses { Damaged = last.Name, MustReport = true } : Excuses.None;
        RequireNo(excuses.FaultOf(bench.Storage.RecoveryNotes, hasWrongDates: false));
        return true;
    }

    private bool FillDisk()
    {
        bench.Step("a full disk");
        if (draws.Chance(0.5))
            bench.Gate.Set(DiskTroubles.Full);
        else
            bench.Gate.Cut();
        IOException? failure = Thrown<IOException>(() => bench.Storage.Log.RaiseIncarnation(long.MaxValue, bench.Replies, this));
        Require(failure is not null && new StoreFailedException("log", "full", failure).IsDiskFull && bench.Replies.Take() == 0,
            "a write does not fail on a full disk");
        bench.Crash();
        bench.Start();
        return true;
    }

    private byte[] Bytes() => [.. bench.Folder.Child("log").Children(SegmentFile.IsSegment).SelectMany(file => file.ReadBytes())];
}
