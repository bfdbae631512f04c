using System.Runtime.InteropServices;

namespace Aurigraph.Applications;

/// <summary>A copy of a <see cref="Transaction"/> that can be kept and changed.</summary>
internal sealed class CopiedCall
{
    public CopiedCall(in Transaction call)
    {
        (Kind, Signer, Writes, Reads, Data) = (call.Kind, call.Signer, [.. call.Writes], [.. call.Reads], [.. call.Data]);
        (WriteKeys, ReadKeys, LogIndex) = ([.. call.WriteKeys], [.. call.ReadKeys], call.LogIndex);
    }

    public int Kind { get; set; }

    public int Signer { get; set; }

    public List<int> Writes { get; }

    public List<int> Reads { get; }

    public List<string> WriteKeys { get; }

    public List<string> ReadKeys { get; }

    public List<byte> Data { get; }

    public long LogIndex { get; }

    /// <summary>The call as it is now. The next change invalidates the result.</summary>
    public Transaction Transaction => new()
    {
        Kind = Kind,
        Signer = Signer,
        Writes = CollectionsMarshal.AsSpan(Writes),
        Reads = CollectionsMarshal.AsSpan(Reads),
        WriteKeys = CollectionsMarshal.AsSpan(WriteKeys),
        ReadKeys = CollectionsMarshal.AsSpan(ReadKeys),
        Data = CollectionsMarshal.AsSpan(Data),
        LogIndex = LogIndex,
    };
}
