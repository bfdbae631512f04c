using Aurigraph.Storage.Records;

namespace Aurigraph.Storage.Segments;

/// <summary>Receives the records of a log when it is opened, in the order in which they were written.</summary>
internal interface IRecordVisitor
{
    /// <summary>Receives a record.</summary>
    /// <param name="kind">What the record contains.</param>
    /// <param name="segment">The segment that contains it.</param>
    /// <param name="payload">Its payload; valid only during the call.</param>
    /// <param name="contents">Addresses of its contents; valid only during the call.</param>
    /// <exception cref="FormatException">The payload does not match the kind.</exception>
    void Visit(RecordKind kind, long segment, ReadOnlySpan<byte> payload, ReadOnlySpan<ContentAddress> contents);
}
