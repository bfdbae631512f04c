using System.Net.Http.Headers;

namespace Aurigraph.Calibration.Monitoring.Sources;

/// <summary>The headers of <c>--header</c>, with which a store of several tenants is told whose data to read.</summary>
internal sealed class RequestHeaders
{
    /// <summary>The option with the header that Mimir and Cortex expect.</summary>
    public const string Example = "--header 'X-Scope-OrgID: TENANT'";

    /// <summary>A shorter value is no secret, and hiding it would garble other words.</summary>
    private const int SecretLengthMin = 8;

    private static readonly string[] TenantWords = ["org id", "orgid", "tenant"];

    private readonly List<(string Name, string Value)> _all = [];

    /// <summary>Reads lines <c>NAME: VALUE</c>. Messages repeat no value, which may be a secret.</summary>
    /// <exception cref="MonitoringException">One is no header, or holds credentials.</exception>
    public RequestHeaders(IEnumerable<string> lines)
    {
        foreach (string line in lines)
        {
            if (line.Split(':', 2, StringSplitOptions.TrimEntries) is not [{ Length: > 0 } name, { Length: > 0 } value]
                || !name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_') || !value.All(c => c is >= ' ' and <= '~'))
                throw new MonitoringException($"--header: a name, a colon and a value in ASCII were expected, as in {Example}.");
            if (name.Equals("Authorization", StringComparison.OrdinalIgnoreCase))
                throw new MonitoringException("--header: others can read a command line. Put the token into a file for --credentials.");
            if (_all.Exists(header => header.Name.Equals(name, StringComparison.OrdinalIgnoreCase)))
                throw new MonitoringException($"--header: `{name}` is given twice; remove one of the two.");
            _all.Add((name, value));
        }
    }

    /// <summary>Whether there is any.</summary>
    public bool AreGiven => _all.Count > 0;

    /// <summary>Whether a text is about tenants.</summary>
    public static bool NamesTenant(string text) => TenantWords.Any(word => text.Contains(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>Adds them to those of all requests.</summary>
    /// <exception cref="MonitoringException">One describes a body.</exception>
    public void AddTo(HttpRequestHeaders headers)
    {
        foreach ((string name, string value) in _all)
        {
            if (!headers.TryAddWithoutValidation(name, value))
                throw new MonitoringException($"--header: a query cannot have the header `{name}`; remove it.");
        }
    }

    /// <summary>A text of the server without the values that may be secrets.</summary>
    public string Hide(string text) => _all.Where(header => header.Value.Length >= SecretLengthMin && !NamesTenant(header.Name))
        .Aggregate(text, (rest, header) => rest.Replace(header.Value, "***", StringComparison.Ordinal));
}
