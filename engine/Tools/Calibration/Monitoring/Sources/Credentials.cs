using System.Net.Http.Headers;
using System.Text;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Sources;

/// <summary>A bearer token, or a user with a password.</summary>
internal sealed class Credentials
{
    private const string Bearer = "Bearer ";
    private const int BytesMax = 16_384;

    private readonly string[] _secrets;

    private Credentials(string scheme, string parameter, string secret)
    {
        Header = new AuthenticationHeaderValue(scheme, parameter);
        _secrets = [.. new[] { parameter, secret }.Where(s => s.Length > 0)];
    }

    /// <summary>The value of the header <c>Authorization</c>.</summary>
    public AuthenticationHeaderValue Header { get; }

    /// <summary>Reads a file with one line: a token, <c>Bearer</c> and a token, or <c>user:password</c>.</summary>
    /// <exception cref="MonitoringException">It cannot be read, or holds something else.</exception>
    public static Credentials Read(string file)
    {
        const string Remedy = "Give --credentials a regular file with one line: a bearer token, or user:password.";
        string line;
        try
        {
            line = InputFile.ReadText(file, BytesMax).Trim();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // Neither the name nor the cause, which repeats it: the user may have given the secret itself.
            throw new MonitoringException($"The file of --credentials does not exist, is too long or may not be read. {Remedy}");
        }
        bool isMarked = line.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase);
        int colon = line.IndexOf(':', StringComparison.Ordinal);
        if (!isMarked && colon > 0 && !line.Any(char.IsControl))
            return new Credentials("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(line)), line[(colon + 1)..]);
        string token = isMarked ? line[Bearer.Length..].Trim() : line;
        return token.Length > 0 && token.All(c => c is > ' ' and <= '~') ? new Credentials("Bearer", token, token)
            : throw new MonitoringException($"{file}: this is neither a token nor a user with a password. {Remedy}");
    }

    /// <summary>A text of the server without the secret, which some servers repeat.</summary>
    public string Hide(string text) => _secrets.Aggregate(text, (rest, secret) => rest.Replace(secret, "***", StringComparison.Ordinal));
}
