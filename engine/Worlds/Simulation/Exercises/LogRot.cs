using System.Buffers.Binary;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Storage;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Changes a log in the ways that the checksums at a start cannot show: while the log is open, or with checksums that are right.
/// The log must report that as damage, and never return what it cannot vouch for.</summary>
/// <param name="bench">Open stores without waiting requests.</param>
/// <param name="draws">Chooses the change.</param>
internal sealed class LogRot(StoreBench bench, SeededGenerator draws)
{
    private const int HeaderBytes = 32;

    /// <summary>Makes the change, and checks what the log does.</summary>
    /// <param name="bodies">The bodies in the log.</param>
    /// <exception cref="BrokenContractException">The log does not report the change.</exception>
    public void Inflict(BatchReference[] bodies)
    {
        // A short body could also appear elsewhere in a file.
        if (draws.Chance(0.5) && Array.FindLast(bodies, body => body.Bytes >= 2 * sizeof(long)) is { } chosen)
            DamageBody(chosen);
        else
            ForgeRecord();
    }

    private void DamageBody(BatchReference body)
    {
        bench.Step($"damage to the body of {body.Id}");
        byte[] content = Read(body);
        foreach (SegmentFile segment in bench.SegmentsIn("log"))
        {
            if (segment.Bytes(0, segment.End).AsSpan().LastIndexOf(content) is >= 0 and int offset)
                segment.Damage(offset + draws.NextInt64(content.Length), isCut: draws.Chance(0.3));
        }
        Require(Thrown<CorruptStoreException>(() => Read(body)) is not null, "the log gives a damaged body");
    }

    private byte[] Read(BatchReference body)
    {
        IReadOnlyList<BatchBody> read = [];
        bench.Storage.Log.ReadBodies([body], bench.Replies, bodies => read = bodies);
        return read[0].Payload.Content.ToArray();
    }

    /// <summary>Appends a record of any kind, whose payload is too short for all of them.</summary>
    private void ForgeRecord()
    {
        bench.Stop();
        SegmentFile last = bench.SegmentsIn("log")[^1];
        byte[] payload = draws.Bytes(1), record = [.. new byte[HeaderBytes], .. payload];
        (record[4], record[5]) = ((byte)draws.Between(1, 9), 1);
        bench.Step($"a record of kind {record[4]} that cannot be read");
        BinaryPrimitives.WriteInt32LittleEndian(record.AsSpan(8), payload.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(record.AsSpan(12), Crc32C.Of(payload));
        // The checksum of the header also covers the place of the record.
        byte[] place = new byte[2 * sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(place, last.Number);
        BinaryPrimitives.WriteInt64LittleEndian(place.AsSpan(sizeof(long)), last.End);
        BinaryPrimitives.WriteUInt32LittleEndian(record, Crc32C.Append(Crc32C.Of(place), record.AsSpan(4..HeaderBytes)));
        last.Content.Write(record, last.End);
        Require(bench.Try() is CorruptStoreException { InnerException: not null }, "the start does not report the record");
    }
}
