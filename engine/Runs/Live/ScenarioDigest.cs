using System.Security.Cryptography;
using System.Text;

namespace Aurigraph.Runs.Live;

/// <summary>Identifies a scenario, so that nodes can check that they all run the same one. The digest is the SHA-256 of the resolved file
/// without <c>live</c>, which may differ between machines. A slowdown other than 1 counts, because it changes every timer.</summary>
public static class ScenarioDigest
{
    private const string Slowdown = "  slowdown: ";

    /// <summary>Computes the digest.</summary>
    public static ReadOnlyMemory<byte> Of(string resolvedYaml)
    {
        var kept = new StringBuilder();
        bool inLive = false;
        foreach (string line in resolvedYaml.Split('\n'))
        {
            if (line.Length > 0 && line[0] is not (' ' or '#' or '-'))
                inLive = line.StartsWith("live:", StringComparison.Ordinal);
            if (!inLive || (line.StartsWith(Slowdown, StringComparison.Ordinal) && line.TrimEnd() != Slowdown + "1"))
                kept.Append(line.TrimEnd()).Append('\n');
        }
        return SHA256.HashData(Encoding.UTF8.GetBytes(kept.ToString().TrimEnd()));
    }
}
