using System.Text;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>Brings the names of places in measured files to the form of regions in scenarios.</summary>
internal static class PlaceName
{
    private const string Accented = "àáâãäåāăąçćčďèéêëēęěğìíîïīłñńňòóôõöøōřśšşťùúûüūůýÿźžż";
    private const string Plain = "aaaaaaaaacccdeeeeeeegiiiiilnnnooooooorssstuuuuuuyyzzz";

    /// <summary>Returns the name in lower-case letters, digits and single hyphens: <c>sao-paulo</c> for <c>São Paulo</c>. Empty if the name
    /// has no Latin letter or digit.</summary>
    public static string Of(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        var region = new StringBuilder();
        foreach (char c in name.ToLowerInvariant().Where(c => c is < '\u0300' or > '\u036f'))
        {
            int accented = Accented.IndexOf(c, StringComparison.Ordinal);
            char plain = accented < 0 ? c : Plain[accented];
            if (char.IsAsciiLetterOrDigit(plain))
                region.Append(plain);
            else if (region.Length > 0 && region[^1] != '-')
                region.Append('-');
        }
        return region.ToString().TrimEnd('-');
    }
}
