using System.Text;
using Aurigraph.Rollout.Text;

namespace Aurigraph.Rollout.Addresses;

/// <summary>The section <c>live</c> of a scenario, with the addresses of its nodes.</summary>
internal static class LiveSection
{
    private const string Head = "live:";

    // In the combined file, nodes listen on all interfaces of their container, which only the network of the rollout can reach.
    private const string Everywhere = "0.0.0.0";

    /// <summary>Adds the section to a resolved scenario, in place of an existing one.</summary>
    public static string Put(string resolvedYaml, string cluster, IReadOnlyList<PlannedAddress> addresses, string listen = Everywhere)
    {
        StringBuilder text = new(Without(resolvedYaml));
        text.Append(Head).Append('\n')
            .Append("  cluster: ").Append(QuotedText.Yaml(cluster)).Append('\n')
            .Append("  listen: ").Append(listen).Append('\n')
            .Append(FormattableString.Invariant($"  basePort: {AddressPlan.BasePort}\n"))
            .Append("  secret: ").Append(SecretFiles.Path).Append('\n')
            .Append("  addresses:\n");
        foreach (PlannedAddress address in addresses)
            text.Append("    - { node: ").Append(address.Node).Append(", at: ").Append(QuotedText.Yaml(address.Text)).Append(" }\n");
        return text.ToString();
    }

    /// <summary>Removes the section, which ends at the next line that is not indented.</summary>
    private static string Without(string resolvedYaml)
    {
        StringBuilder kept = new(resolvedYaml.Length);
        bool inside = false;
        foreach (string line in resolvedYaml.ReplaceLineEndings("\n").TrimEnd('\n').Split('\n'))
        {
            if (line.Length > 0 && line[0] is not (' ' or '#' or '-'))
                inside = line.StartsWith(Head, StringComparison.Ordinal);
            if (!inside)
                kept.Append(line).Append('\n');
        }
        return kept.ToString();
    }
}
