namespace Aurigraph.Testbed.Hosts.Serving;

/// <summary>A worker's offer of its machine for live runs.</summary>
/// <param name="Id">The host of scenarios that it stands for.</param>
/// <param name="Folder">An existing folder. Each run gets a new one in it, and nothing is written elsewhere.</param>
public sealed record HostOffer(string Id, string Folder)
{
    /// <summary>Whether a text can be the ID of a host.</summary>
    public static bool IsId(string text) =>
        text.Length is > 0 and <= 100 && text.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-');
}
