using System.Net;
using System.Net.Sockets;
using System.Text;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Runs.Tests;
using static Aurigraph.Calibration.Tests.Monitoring.HistoryReaderTests;

namespace Aurigraph.Calibration.Tests.Monitoring;

public sealed class PrometheusClientTests : IDisposable
{
    private readonly FakePrometheus _server = new(new MadeUpNetwork { Seconds = 60 }.WithLedger());
    private readonly ScenarioFolder _folder = new();

    public void Dispose()
    {
        _server.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("s3cret\n", "Bearer s3cret")]
    [InlineData("Bearer id:s3cret", "Bearer id:s3cret")]
    [InlineData("ann:s3cret\r\n", "Basic YW5uOnMzY3JldA==")]
    public void Only_range_queries_are_sent_with_the_prefix_and_the_credentials_which_no_export_holds(string content, string header)
    {
        File.WriteAllText(_folder["secret"], content);
        _server.Reply = (_, body) => ("200 OK", $"{{\"warnings\":[\"hello {header}\"],{body[1..]}");

        NetworkHistory history = Read(
            new HistoryRequest($"{_server.Address}/prom/graph/") { CredentialsFile = _folder["secret"], ExportFile = _folder["e.json"] });

        Assert.All(_server.Requests, request => Assert.StartsWith("GET /prom/api/v1/query_range?", request));
        Assert.All(_server.Requests, request => Assert.Contains($"Authorization: {header}\n", request));
        Assert.Contains(history.Notes, note => note.Contains("hello"));
        Assert.DoesNotContain(header.Split(' ')[1], File.ReadAllText(_folder["e.json"]) + string.Concat(history.Notes));
    }

    [Theory]
    [InlineData("")]
    [InlineData("s3cret\nother")]
    [InlineData(null)]
    public void Bad_credentials_are_refused_without_being_shown(string? content)
    {
        if (content is not null)
            File.WriteAllText(_folder["secret"], content);

        string message = Refusal(new HistoryRequest(_server.Address) { CredentialsFile = content is null ? "s3cret" : _folder["secret"] });

        Assert.Contains("--credentials", message);
        Assert.DoesNotContain("s3cret", message);
        Assert.Empty(_server.Requests);
    }

    [Theory]
    [InlineData("http://ann:s3cret@ADDRESS")]
    [InlineData("ann:s3cret@ADDRESS")]
    [InlineData("http://ADDRESS/?token=s3cret")]
    [InlineData("ftp://ADDRESS")]
    public void Bad_addresses_are_refused_without_their_secrets(string address)
    {
        string message = Refusal(new HistoryRequest(address.Replace("ADDRESS", new Uri(_server.Address).Authority)));

        Assert.StartsWith("--prometheus: ", message);
        Assert.DoesNotContain("s3cret", message);
        Assert.Empty(_server.Requests);
    }

    [Theory]
    [InlineData("200 OK", "<html>Welcome</html>", "not one of Prometheus (HTTP 200)", 1)]
    [InlineData("200 OK", """{"status":"ok"}""", "not one of Prometheus", 1)]
    [InlineData("200 OK", """{"status":"success","data":{"resultType":"matrix","result":[{"values":[[1]]}]}}""", "not one of", 1)]
    [InlineData("200 OK", """{"status":"success","data":{"resultType":"matrix","result":[{"values":null}]}}""", "not one of", 1)]
    [InlineData("404 Not Found", "404 page not found", "path prefix", 1)]
    [InlineData("401 Unauthorized", "", "--credentials", 1)]
    [InlineData("302 Found\r\nLocation: /elsewhere?query=up", "", "redirects are not followed", 1)]
    [InlineData("400 Bad Request", """{"status":"error","errorType":"bad_data","error":"parse\u001berror"}""", "parse error. Correct", 1)]
    [InlineData("422 Unprocessable", """{"status":"error","errorType":"execution","error":"too many samples"}""", "shorter range", 1)]
    [InlineData("200 OK", """{"status":"success","isPartial":true,"data":{"resultType":"matrix","result":[]}}""", "partial answer", 1)]
    [InlineData("503 Busy\r\nRetry-After: 0", "", "failed with HTTP 503", 3)]
    public void Bad_answers_are_refused_with_the_query(string status, string body, string finding, int requests)
    {
        _server.Reply = (_, _) => (status, body);

        string message = Refusal(new HistoryRequest(_server.Address) { ExportFile = _folder["e.json"] });

        Assert.StartsWith($"{_server.Address}: the query `aurigraph_consensus_is_leader` ", message);
        Assert.Contains(finding, message);
        Assert.Equal(requests, _server.Requests.Count);
        Assert.Empty(_folder.Entries);
    }

    [Theory]
    [InlineData("401 Unauthorized", "no org id\n", "said: \"no org id\". Name the tenant, as in --header 'X-Scope-OrgID: TENANT'")]
    [InlineData("400 Bad Request", "missing tenant header", "Name the tenant")]
    [InlineData("403 Forbidden", """{"status":"error","error":"the token has expired"}""", "said: \"the token has expired\". Give")]
    [InlineData("500 Failed", "the store is closed", "HTTP 500. The server said: \"the store is closed\"")]
    public void The_reason_of_the_server_is_shown(string status, string body, string finding)
    {
        _server.Reply = (_, _) => (status, body);

        Assert.Contains(finding, Refusal(new HistoryRequest(_server.Address)));
    }

    [Fact]
    public void Each_query_has_the_headers()
    {
        AssertExact(Read(new HistoryRequest(_server.Address) { Headers = ["X-Scope-OrgID: team-a", "X-Key:b:c"] }));

        Assert.All(_server.Requests, request => Assert.Contains("X-Scope-OrgID: team-a\nX-Key: b:c\n", request));
    }

    [Fact]
    public void A_reason_repeats_no_secret()
    {
        File.WriteAllText(_folder["secret"], "s3cret");
        _server.Reply = (_, _) => ("401 Unauthorized", "s3cret and long-api-key are unknown");

        Assert.Contains("*** and *** are unknown",
            Refusal(new HistoryRequest(_server.Address) { CredentialsFile = _folder["secret"], Headers = ["X-Key: long-api-key"] }));
    }

    [Theory]
    [InlineData("s3cret")]
    [InlineData("X-Key:")]
    [InlineData("X-Key: s3cret\r\nOther: b")]
    [InlineData("authorization: Bearer s3cret")]
    [InlineData("Content-Type: s3cret")]
    public void Bad_headers_are_refused_without_their_values(string header)
    {
        string message = Refusal(new HistoryRequest(_server.Address) { Headers = [header] });

        Assert.StartsWith("--header: ", message);
        Assert.DoesNotContain("s3cret", message);
        Assert.Empty(_server.Requests);
    }

    [Fact]
    public void A_busy_server_is_asked_again()
    {
        _server.Reply = (_, body) => _server.Requests.Count % 2 == 1 ? ("429 Slow\r\nRetry-After: 0", "") : ("200 OK", body);

        AssertExact(Read(new HistoryRequest(_server.Address)));
    }

    [Fact]
    public void A_port_where_nothing_listens_is_refused()
    {
        using ClosedPort closed = new();

        Assert.Contains("got no answer", Refusal(new HistoryRequest($"http://{closed.Address}")));
    }

    [Fact]
    public void A_silent_server_is_given_up_unless_the_user_gives_up_first()
    {
        using TcpListener silent = new(IPAddress.Loopback, 0);
        silent.Start();
        using CancellationTokenSource user = new();
        using PrometheusClient client = new($"http://{silent.LocalEndpoint}", null, [], user.Token);

        Assert.Contains("got no answer within 0.05 s", Assert.Throws<MonitoringException>(Ask).Message);
        user.Cancel();
        Assert.ThrowsAny<OperationCanceledException>(Ask);

        RangeAnswer Ask() => client.Ask("up", new TimeGrid(0, 1, 1), "up", TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public async Task An_answer_that_is_too_long_is_not_read()
    {
        using TcpListener listener = new(IPAddress.Loopback, 0);
        listener.Start();
        Task<string> refusal = Task.Run(() => Refusal(new HistoryRequest($"http://{listener.LocalEndpoint}")));
        using TcpClient client = await listener.AcceptTcpClientAsync();

        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes("HTTP/1.1 200 OK\r\nContent-Length: 900000000\r\n\r\n"));

        Assert.Contains("more than 100 MB", await refusal);
    }

    private static string Refusal(HistoryRequest request) => Assert.Throws<MonitoringException>(() => Read(request)).Message;
}
