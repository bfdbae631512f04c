using System.Net;
using System.Net.Http;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Tests.Network;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.Live.Tests.Endpoints;

public sealed class RequestLimitTests
{
    private static readonly TimeSpan Deadline = Stuck.After;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_body_beyond_the_limit_is_rejected_with_or_without_a_stated_length(bool isChunked)
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync(new EndpointSettings { BodyBytesMax = 1_000 });
        using HttpRequestMessage request = new(HttpMethod.Post, "/api/v11/transactions");
        request.Content = new StringContent($"{{\"raw\":\"{new string('A', 2_000)}\"}}", Encoding.UTF8, "application/json");
        request.Headers.TransferEncodingChunked = isChunked;

        using HttpResponseMessage reply = await node.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, reply.StatusCode);
        Assert.Equal("at most 1000 bytes", (string?)(await RunningEndpoints.BodyAsync(reply))["expected"]);
        Assert.Empty(node.View.Submitted);
    }

    [Fact]
    public async Task A_body_of_many_buffers_may_begin_with_a_byte_order_mark()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();

        (HttpStatusCode status, _) =
            await node.SubmitAsync("\uFEFF" + """{"fromAddress":"1","toAddress":"2","amount":3}""".PadLeft(63_000));

        Assert.Equal(HttpStatusCode.Accepted, status);
    }

    [Fact]
    public async Task Too_many_headers_are_rejected()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync(new EndpointSettings { HeadersMax = 5 });
        string headers = string.Concat(Enumerable.Range(0, 6).Select(i => $"X-{i}: 1\r\n"));
        Assert.StartsWith("HTTP/1.1 431 ", await TalkAsync(node.Port, $"GET /q/health/live HTTP/1.1\r\nHost: x\r\n{headers}\r\n"));
    }

    [Fact]
    public async Task Too_large_headers_are_rejected()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync(new EndpointSettings { HeaderBytesMax = 1_000 });
        Assert.StartsWith("HTTP/1.1 431 ",
            await TalkAsync(node.Port, $"GET /q/health/live HTTP/1.1\r\nHost: x\r\nX: {new string('x', 1_000)}\r\n\r\n"));
    }

    [Fact]
    public async Task A_client_that_does_not_finish_its_headers_is_disconnected()
    {
        await using RunningEndpoints node =
            await RunningEndpoints.StartAsync(new EndpointSettings { HeaderTimeout = TimeSpan.FromMilliseconds(100) });
        Assert.StartsWith("HTTP/1.1 408 ", await TalkAsync(node.Port, "GET /q/health/live HTTP/1.1\r\nHost: x\r\n"));
    }

    [Fact]
    public async Task A_connection_without_requests_is_closed()
    {
        // Counts from the start of the connection, so the request must arrive within it.
        await using RunningEndpoints node =
            await RunningEndpoints.StartAsync(new EndpointSettings { KeepAliveTimeout = TimeSpan.FromSeconds(3) });
        Assert.StartsWith("HTTP/1.1 200 ", await TalkAsync(node.Port, "GET /q/health/live HTTP/1.1\r\nHost: x\r\n\r\n"));
    }

    [Fact]
    public async Task Health_answers_while_silent_connections_fill_the_server()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync(new EndpointSettings { ConcurrentConnectionsMax = 10 });
        List<TcpClient> silent = [];
        for (int i = 0; i < 30; i++)
        {
            silent.Add(new TcpClient());
            await silent[^1].ConnectAsync(IPAddress.Loopback, node.Port);
        }
        await Wait.UntilAsync(() => silent.Count(s => s.Client.Poll(0, SelectMode.SelectRead)) == 20, "the server has closed all but ten");
        Assert.Equal(HttpStatusCode.OK, (await node.GetAsync("/q/health/live")).Status);
        silent.ForEach(s => s.Dispose());
    }

    [Fact]
    public async Task A_connection_whose_transaction_is_at_the_node_is_not_closed_for_others()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync(new EndpointSettings { ConcurrentConnectionsMax = 1 });
        TaskCompletionSource decision = new();
        node.View.Submission = async (bytes, _) =>
        {
            await decision.Task;
            return new SubmissionOutcome(FakeNodeView.NameOf(bytes.Span), null);
        };
        Task<(HttpStatusCode Status, JsonNode Body)> submission = node.SubmitAsync("""{"fromAddress":"1","toAddress":"2","amount":3}""");
        await Wait.UntilAsync(() => !node.View.Submitted.IsEmpty, "the node has the transaction");
        Assert.Equal("", await TalkAsync(node.Port, "GET /q/health/live HTTP/1.1\r\nHost: x\r\n\r\n"));
        decision.SetResult();
        Assert.Equal(HttpStatusCode.Accepted, (await submission).Status);
    }

    [Theory]
    [InlineData("garbage", "what is this\r\n\r\n")]
    [InlineData("oversize", "GET /q/health/live HTTP/1.1\r\nHost: x\r\nA: 1\r\nB: 2\r\nC: 3\r\n\r\n")]
    [InlineData("silence", "GET /q/health/live HTTP/1.1\r\nHost: x\r\n")]
    [InlineData("toomany", null)]
    public async Task Rejected_connections_are_counted_by_reason(string kind, string? request)
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync(kind switch
        {
            "silence" => new EndpointSettings { HeaderTimeout = TimeSpan.FromMilliseconds(100) },
            "toomany" => new EndpointSettings { ConcurrentConnectionsMax = 1 },
            _ => new EndpointSettings { HeadersMax = 3 },
        });
        if (request is null)
            _ = await node.GetAsync("/q/health/live"); // Its connection stays open, and the next one takes its place.
        else
            await TalkAsync(node.Port, request);

        string metrics = await TalkAsync(node.Port, "GET /q/metrics HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");

        Assert.Equal(
            [$"aurigraph_endpoint_refused_total{{node=\"validator-1\",role=\"validator\",kind=\"{kind}\"}} 1"],
            metrics.Split('\n').Where(line => line.StartsWith("aurigraph_endpoint_refused_total", StringComparison.Ordinal)
                && !line.EndsWith(" 0", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task An_internal_error_is_counted_and_logged_but_not_shown_to_the_client()
    {
        Exception? failure = null;
        await using RunningEndpoints node = await RunningEndpoints.StartAsync(new EndpointSettings { Failed = e => failure = e });
        node.View.Submission = (_, _) => throw new InvalidOperationException("the inside of the node");

        (HttpStatusCode status, JsonNode body) = await node.SubmitAsync("""{"fromAddress":"1","toAddress":"2","amount":3}""");

        Assert.Equal(HttpStatusCode.InternalServerError, status);
        Assert.DoesNotContain("inside", body.ToJsonString());
        Assert.Equal("the inside of the node", failure?.Message);
        Assert.Contains("aurigraph_endpoint_failures_total{node=\"validator-1\",role=\"validator\"} 1\n",
            await node.Client.GetStringAsync("/q/metrics"));
    }

    [Fact]
    public async Task An_unknown_path_returns_not_found()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();
        (HttpStatusCode status, JsonNode body) = await node.GetAsync("/api/v11/blocks");
        Assert.Equal(HttpStatusCode.NotFound, status);
        Assert.Equal("there is nothing at this path", (string?)body["error"]);
    }

    [Fact]
    public async Task An_unsupported_method_is_rejected_with_the_supported_ones()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();
        using HttpResponseMessage reply = await node.Client.DeleteAsync("/api/v11/transactions");
        Assert.Equal(HttpStatusCode.MethodNotAllowed, reply.StatusCode);
        Assert.Equal("one of: POST", (string?)(await RunningEndpoints.BodyAsync(reply))["expected"]);
        Assert.Equal(["POST"], reply.Content.Headers.Allow);
    }

    [Fact]
    public async Task No_reply_reveals_the_server_program()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();
        using HttpResponseMessage reply = await node.Client.GetAsync("/api/v11/info");
        Assert.Empty(reply.Headers.Server);
        Assert.True(reply.Headers.CacheControl?.NoStore);
    }

    /// <summary>Sends text and reads until the server closes the connection.</summary>
    private static async Task<string> TalkAsync(int port, string text)
    {
        using CancellationTokenSource deadline = new(Deadline);
        using TcpClient client = new();
        NetworkStream stream = Connect(client, port);
        StringBuilder reply = new();
        try
        {
            await stream.WriteAsync(Encoding.ASCII.GetBytes(text), deadline.Token);
            byte[] buffer = new byte[4_096];
            while (await stream.ReadAsync(buffer, deadline.Token) is > 0 and int count)
                reply.Append(Encoding.ASCII.GetString(buffer, 0, count));
        }
        catch (IOException e) when (e.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionReset or
            SocketError.Shutdown })
        {
            // The server closed the connection with unread data: also fine.
        }
        return reply.ToString();
    }

    /// <summary>The server's timeouts start with the connection, so the caller must not wait for a thread before it sends.</summary>
    private static NetworkStream Connect(TcpClient client, int port)
    {
        client.Connect(IPAddress.Loopback, port);
        return client.GetStream();
    }
}
