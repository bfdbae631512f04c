using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>The protocol versions that one side of a connection speaks, both included.</summary>
public readonly record struct VersionRange(int Oldest, int Newest)
{
    /// <summary>All versions of this release.</summary>
    public static VersionRange OfRelease => new(PeerVersions.Oldest, PeerVersions.Newest);

    /// <summary>The newest version that both sides speak; null if there is none.</summary>
    public int? SharedWith(VersionRange other) =>
        Math.Min(Newest, other.Newest) is var newest && newest >= Math.Max(Oldest, other.Oldest) ? newest : null;

    /// <summary>Describes a side that shares no version with this one, as a clause with a remedy.</summary>
    public string Against(VersionRange other) =>
        $"shares no protocol version with this side ({this} here, {other} there): run {(other.Newest < Oldest ? "that" : "this")} side "
        + $"with a release that speaks version {Math.Max(Oldest, other.Oldest)}, and without a lower `live.protocolVersion`";

    /// <inheritdoc/>
    public override string ToString() => Oldest == Newest ? $"{Oldest}" : $"{Oldest} to {Newest}";
}
