using System.Collections.Concurrent;
using System.Collections.Specialized;
using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Web;

namespace Aurigraph.Calibration.Tests.Monitoring;

/// <summary>Answers on loopback the few forms of range queries that mappings use. Like Prometheus, it repeats a sample for five
/// minutes, and refuses more than 11,000 points.</summary>
internal sealed partial class FakePrometheus : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly MadeUpNetwork _network;
    private readonly Task _serving;

    public FakePrometheus(MadeUpNetwork network)
    {
        _network = network;
        _listener.Start();
        Address = $"http://{_listener.LocalEndpoint}";
        _serving = Task.Run(ServeAsync);
    }

    public string Address { get; }

    /// <summary>The first line and the headers of each request.</summary>
    public ConcurrentQueue<string> Requests { get; } = [];

    /// <summary>Turns the query and the right body into the status with further headers, and the body to send.</summary>
    public Func<string, string, (string Status, string Body)> Reply { get; set; } = (_, body) => ("200 OK", body);

    public void Dispose()
    {
        _listener.Dispose();
        Assert.False(_serving.IsFaulted, _serving.Exception?.ToString());
    }

    private async Task ServeAsync()
    {
        while (await AcceptAsync() is { } accepted)
        {
            using TcpClient client = accepted;
            using StreamReader reader = new(client.GetStream());
            string head = "";
            while (await reader.ReadLineAsync() is { Length: > 0 } line)
                head += line + "\n";
            Requests.Enqueue(head);
            NameValueCollection asked = HttpUtility.ParseQueryString(head.Split(' ')[1].Split('?')[1]);
            (string status, string body) = Reply(asked["query"]!,
                Answer(asked["query"]!, double.Parse(asked["start"]!), double.Parse(asked["end"]!), double.Parse(asked["step"]!)));
            using MemoryStream packed = new();
            await using (GZipStream zip = new(packed, CompressionLevel.Fastest, leaveOpen: true))
                await zip.WriteAsync(Encoding.UTF8.GetBytes(body));
            byte[] headers = Encoding.ASCII.GetBytes(
                $"HTTP/1.1 {status}\r\nConnection: close\r\nContent-Encoding: gzip\r\nContent-Length: {packed.Length}\r\n\r\n");
            // One write, because a client that needs only the status may close the connection once it has that.
            await client.GetStream().WriteAsync((byte[])[.. headers, .. packed.ToArray()]);
        }
    }

    /// <summary>The next connection; null when the server is disposed.</summary>
    private async Task<TcpClient?> AcceptAsync()
    {
        try
        {
            return await _listener.AcceptTcpClientAsync();
        }
        catch (Exception e) when (e is SocketException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>The body for a query. It leaves other jobs in, as an export made with curl does.</summary>
    public string Answer(string query, double start, double end, double step)
    {
        if ((end - start) / step > 11_000)
            return """{"status":"error","errorType":"bad_data","error":"exceeded maximum resolution of 11,000 points per timeseries"}""";
        GroupCollection parts = Form().Match(query).Groups;
        double window = parts["window"].Success ? double.Parse(parts["window"].Value) / (parts["ms"].Success ? 1e3 : 1) : 300;
        JsonArray result = [];
        foreach (MadeUpNetwork.Series series in _network.All.Where(s => s.Name == parts["name"].Value
            && (!parts["label"].Success || s.Labels.GetValueOrDefault(parts["label"].Value) == parts["value"].Value)))
        {
            JsonArray values = [];
            int from = 0, to = 0;
            for (double time = start; time <= end; time += step)
            {
                while (to < series.Samples.Count && series.Samples[to].Time <= time)
                    to++;
                while (from < to && series.Samples[from].Time < time - window)
                    from++;
                if (from == to)
                    continue;
                double value = parts["function"].Value switch
                {
                    "timestamp" => series.Samples[to - 1].Time,
                    "count_over_time" => to - from,
                    "max_over_time" => series.Samples[from..to].Max(s => s.Value),
                    _ => series.Samples[to - 1].Value,
                };
                values.Add((JsonNode)new JsonArray(time, $"{value}"));
            }
            JsonObject labels = new(series.Labels.Select(label => KeyValuePair.Create(label.Key, (JsonNode?)label.Value)));
            if (values.Count > 0)
                result.Add((JsonNode)new JsonObject { ["metric"] = labels, ["values"] = values });
        }
        return $$$"""{"status":"success","data":{"resultType":"matrix","result":{{{result.ToJsonString()}}}}}""";
    }

    [GeneratedRegex("""
        ^\(?(?:(?<function>\w+)\()?(?<name>\w+)(?:\{(?:(?<label>\w+)="(?<value>\w+)")?[^}]*\})?(?:\[(?<window>\d+)(?<ms>m)?s\])?
        """, RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Form();
}
