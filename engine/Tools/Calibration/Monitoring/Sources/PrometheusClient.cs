using System.Net;
using System.Net.Http;
using System.Text;
using System.Text.Json;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Sources;

/// <summary>Sends range queries to one address: through no proxy, and after no redirect.</summary>
internal sealed class PrometheusClient : IDisposable
{
    private const string Api = "/api/v1/query_range";
    private const string Example = "Give the address of Prometheus with its path prefix, if any, such as http://localhost:9090.";
    private const int Attempts = 3;
    private const int BytesMax = 100_000_000;
    private const int ReasonBytesMax = 100_000;

    /// <summary>Ends of addresses that users copy from a browser or a script.</summary>
    private static readonly string[] Pages = [Api, "/api/v1/query", "/api/v1", "/graph", "/query"];

    private readonly HttpClient _http;
    private readonly Credentials? _credentials;
    private readonly RequestHeaders _headers;
    private readonly CancellationToken _cancellation;

    /// <summary>Checks the address and the headers, and reads the credentials. It sends nothing yet.</summary>
    /// <exception cref="MonitoringException">One of them cannot be used.</exception>
    public PrometheusClient(string address, string? credentialsFile, IEnumerable<string> headers, CancellationToken cancellation)
    {
        // These messages do not repeat the address, which may hold a secret.
        if (address.Contains('@', StringComparison.Ordinal))
            throw new MonitoringException("--prometheus: the address holds a user. Put user:password into a file for --credentials.");
        if (!Uri.TryCreate(address, UriKind.Absolute, out Uri? uri) || uri.Scheme is not ("http" or "https"))
            throw new MonitoringException($"--prometheus: this is no address with http or https. {Example}");
        if (uri.Query.Length > 0)
            throw new MonitoringException($"--prometheus: the address has parameters after `?`. {Example}");
        string path = uri.AbsolutePath.TrimEnd('/');
        int page = Pages.FirstOrDefault(p => path.EndsWith(p, StringComparison.Ordinal))?.Length ?? 0;
        Address = uri.GetLeftPart(UriPartial.Authority) + path[..^page];
        _credentials = credentialsFile is null ? null : Credentials.Read(credentialsFile);
        SendsSecretInClear = _credentials is not null && uri.Scheme == "http" && !uri.IsLoopback;
        _headers = new RequestHeaders(headers);
        _cancellation = cancellation;
        _http = new HttpClient(new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            AutomaticDecompression = DecompressionMethods.GZip,
        })
        {
            Timeout = Timeout.InfiniteTimeSpan,
            MaxResponseContentBufferSize = BytesMax,
        };
        _http.DefaultRequestHeaders.Authorization = _credentials?.Header;
        _headers.AddTo(_http.DefaultRequestHeaders);
    }

    /// <summary>The address, without a slash at its end.</summary>
    public string Address { get; }

    /// <summary>Whether the credentials cross a network without TLS.</summary>
    public bool SendsSecretInClear { get; }

    /// <summary>Whether the user gave headers.</summary>
    public bool HasHeaders => _headers.AreGiven;

    /// <summary>Asks for the values of a query. A server that is busy is asked again, twice at most.</summary>
    /// <param name="query">PromQL, in which <see cref="AnswerSet.StepMark"/> stands for the step.</param>
    /// <param name="grid">The times.</param>
    /// <param name="shown">The query as messages name it.</param>
    /// <param name="patience">How long to wait for each answer.</param>
    /// <exception cref="MonitoringException">There is no answer that can be used.</exception>
    public RangeAnswer Ask(string query, TimeGrid grid, string shown, TimeSpan patience)
    {
        string text = query.Replace(AnswerSet.StepMark, $"{grid.Step}s", StringComparison.Ordinal);
        // Thanos would otherwise answer without the stores that are down. Prometheus ignores the parameter.
        Uri uri = new($"{Address}{Api}?query={Uri.EscapeDataString(text)}&start={grid.Start}&end={grid.End}&step={grid.Step}"
            + "&partial_response=false");
        for (int attempt = 1; ; attempt++)
        {
            using HttpResponseMessage reply = Send(uri, shown, patience);
            int status = (int)reply.StatusCode;
            byte[] body = reply.Content.ReadAsByteArrayAsync(_cancellation).GetAwaiter().GetResult();
            RangeAnswer? answer = Parse(body);
            bool isBusy = status is 429 or 502 or 503 or 504 && answer?.ErrorType != "timeout";
            if (!isBusy || attempt == Attempts)
                return Checked(answer, status, status == 200 ? "" : Reason(answer, body), shown);
            _cancellation.WaitHandle.WaitOne(TimeSpan.FromSeconds(Math.Min(5, reply.Headers.RetryAfter?.Delta?.TotalSeconds ?? attempt)));
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private HttpResponseMessage Send(Uri uri, string shown, TimeSpan patience)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(_cancellation);
        limit.CancelAfter(patience);
        try
        {
            return _http.GetAsync(uri, limit.Token).GetAwaiter().GetResult();
        }
        catch (OperationCanceledException) when (!_cancellation.IsCancellationRequested)
        {
            throw Refusal(shown, $"got no answer within {patience.TotalSeconds} s. Check the address, or try a shorter range.");
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            throw Refusal(shown, $"has an answer of more than {BytesMax / 1_000_000} MB. Give it labels that select fewer series.");
        }
        catch (Exception e) when (e is HttpRequestException or IOException or InvalidDataException)
        {
            string remedy = e is HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError }
                ? "Check that the server speaks https, and name the certificate of a private authority in SSL_CERT_FILE."
                : "Check the address, and that Prometheus runs there and can be reached without a proxy.";
            throw Refusal(shown, $"got no answer: {Clean(e.GetBaseException().Message).TrimEnd('.')}. {remedy}");
        }
    }

    /// <summary>The body of a reply; null if it is not JSON of the API, which <see cref="Checked"/> reports with the status.</summary>
    private static RangeAnswer? Parse(byte[] body)
    {
        try
        {
            using MemoryStream stream = new(body);
            return JsonSerializer.Deserialize<RangeAnswer>(stream, RangeAnswer.Json);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>What the server says of a failure; empty for nothing, and for a page that is meant for browsers.</summary>
    private string Reason(RangeAnswer? answer, byte[] body)
    {
        string text = answer?.Error ?? Encoding.UTF8.GetString(body, 0, Math.Min(body.Length, ReasonBytesMax)).Trim();
        return text.StartsWith('<') ? "" : Clean(text).Trim().TrimEnd('.');
    }

    private RangeAnswer Checked(RangeAnswer? answer, int status, string reason, string shown)
    {
        string said = reason.Length == 0 ? "" : $" The server said: \"{reason}\".";
        // A syntax error may quote a label `tenant`, and a limit on the rate names the tenant that met it.
        if (RequestHeaders.NamesTenant(reason) && (status is 401 or 403 || (answer?.ErrorType is null && status is 400 or 500)))
        {
            throw Refusal(shown, $"was not allowed (HTTP {status}).{said} "
                + (HasHeaders ? "Check the tenant, as in" : "Name the tenant, as in") + $" {RequestHeaders.Example}.");
        }
        if (status is 401 or 403)
        {
            throw Refusal(shown, $"was not allowed (HTTP {status}).{said} " + (_credentials is null
                ? "Give --credentials a file with a bearer token or user:password." : "Check the content of the file of --credentials.")
                + $" A store with tenants also needs {RequestHeaders.Example}.");
        }
        if (status is >= 300 and < 400)
            throw Refusal(shown, $"was redirected (HTTP {status}), and redirects are not followed. {Example}");
        if (answer is null or { Status: not ("success" or "error") } || (status != 200 && answer.Status != "error"))
        {
            throw Refusal(shown, status is 429 or >= 500 ? $"failed with HTTP {status}.{said} Check the server, and try again."
                : $"has an answer that is not one of Prometheus (HTTP {status}).{said} {Example}");
        }
        RangeAnswer clean = answer with
        {
            Error = answer.Error is null ? null : Clean(answer.Error),
            Warnings = answer.Warnings?.Select(Clean).ToList(),
            Infos = answer.Infos?.Select(Clean).ToList(),
        };
        return clean.Problem is { } problem ? throw Refusal(shown, problem) : clean;
    }

    private string Clean(string? text) =>
        PrintableText.Short(PrintableText.Of(_headers.Hide(_credentials?.Hide(text ?? "") ?? text ?? "")), 400);

    private MonitoringException Refusal(string query, string problem) => new($"{Address}: the query `{query}` {problem}");
}
