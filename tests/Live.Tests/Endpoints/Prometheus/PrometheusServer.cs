using System.Diagnostics;
using System.Globalization;
using System.Net.Http;
using System.Text;
using System.Text.Json.Nodes;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Live.Tests.Endpoints.Prometheus;

/// <summary>A real Prometheus server that scrapes <c>/q/metrics</c> of nodes. Its temporary data folder is deleted with it.</summary>
internal sealed class PrometheusServer : IAsyncDisposable
{
    private const int OutputCharactersMax = 20_000;
    private static readonly TimeSpan Deadline = Stuck.After;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly DirectoryInfo _folder;
    private readonly Process _process;
    private readonly StringBuilder _output = new();
    private readonly HttpClient _client;

    private PrometheusServer(DirectoryInfo folder, int port)
    {
        _folder = folder;
        _client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}"), Timeout = Stuck.After };
        _process =
            new Process
            {
                StartInfo = new ProcessStartInfo(Program!)
                {
                    RedirectStandardError = true,
                    RedirectStandardOutput = true,
                    UseShellExecute = false,
                    WorkingDirectory = folder.FullName,
                },
            };
        foreach (string argument in (string[])[
            $"--config.file={ConfigurationIn(folder)}", $"--storage.tsdb.path={Path.Combine(folder.FullName, "data")}",
            $"--web.listen-address=127.0.0.1:{port}", "--log.level=warn"])
            _process.StartInfo.ArgumentList.Add(argument);
        _process.OutputDataReceived += (_, line) => Keep(line.Data);
        _process.ErrorDataReceived += (_, line) => Keep(line.Data);
    }

    /// <summary>Path of the program; null where it is not installed.</summary>
    public static string? Program { get; } = ProgramOnPath.Find("prometheus");

    /// <summary>Starts a server that scrapes every second.</summary>
    /// <param name="nodes">Addresses of the nodes' endpoints.</param>
    public static Task<PrometheusServer> StartAsync(params Uri[] nodes) => StartAsync(Configuration(nodes));

    /// <summary>Starts a server and waits until it is ready.</summary>
    /// <param name="configuration">The text of its configuration file.</param>
    /// <param name="fill">Writes past data into the data folder that it is given; null for none.</param>
    public static async Task<PrometheusServer> StartAsync(string configuration, Func<string, Task>? fill = null)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("aurigraph-prometheus-");
        await File.WriteAllTextAsync(ConfigurationIn(folder), configuration);
        if (fill is not null)
            await fill(Path.Combine(folder.FullName, "data"));
        PrometheusServer server = new(folder, FreePorts.Find(1)!.Value);
        server._process.Start();
        server._process.BeginOutputReadLine();
        server._process.BeginErrorReadLine();
        if (await server.IsReadyAsync())
            return server;
        await server.DisposeAsync();
        throw new InvalidOperationException($"Prometheus did not become ready. It said: {server.Output}");
    }

    /// <summary>The current value of an expression; null when it has none. Throws when there are several values.</summary>
    public async Task<double?> QueryAsync(string expression)
    {
        string text = await _client.GetStringAsync($"/api/v1/query?query={Uri.EscapeDataString(expression)}");
        JsonArray result = JsonNode.Parse(text)!["data"]!["result"]!.AsArray();
        return result.Count switch
        {
            0 => null,
            1 => double.Parse((string)result[0]!["value"]![1]!, CultureInfo.InvariantCulture),
            _ => throw new InvalidOperationException($"{expression} has {result.Count} values; one was expected: sum or filter them."),
        };
    }

    /// <summary>The number of values that an expression had at a time.</summary>
    /// <param name="expression">The expression.</param>
    /// <param name="at">Seconds since 1970.</param>
    public async Task<int> CountAsync(string expression, double at)
    {
        string text = await _client.GetStringAsync(
            $"/api/v1/query?query={Uri.EscapeDataString(expression)}&time={at.ToString("0.000", CultureInfo.InvariantCulture)}");
        return JsonNode.Parse(text)!["data"]!["result"]!.AsArray().Count;
    }

    /// <summary>Polls until the value meets the condition.</summary>
    /// <exception cref="TimeoutException">The condition was not met in time; the message has the last value.</exception>
    public async Task<double> WaitForAsync(string expression, Func<double, bool> isWanted)
    {
        long start = Stopwatch.GetTimestamp();
        using PeriodicTimer pause = new(Pause);
        double? last;
        while ((last = await QueryAsync(expression)) is not { } value || !isWanted(value))
        {
            if (Stopwatch.GetElapsedTime(start) > Deadline)
                throw new TimeoutException(
                    $"{expression} did not become as wanted within {Deadline.TotalSeconds} s; it is {last?.ToString() ?? "without value"}. Prometheus said: {Output}");
            await pause.WaitForNextTickAsync();
        }
        return last.Value;
    }

    /// <summary>Where it answers queries, without a final slash.</summary>
    public string Url => _client.BaseAddress!.GetLeftPart(UriPartial.Authority);

    /// <summary>Freezes the server, so that it misses scrapes.</summary>
    public void Freeze() => Aurigraph.Testbed.Processes.ProcessSignal.Freeze(_process);

    public void Continue() => Aurigraph.Testbed.Processes.ProcessSignal.Continue(_process);

    /// <summary>Copies what it has scraped to a folder, which another server can take as <c>--storage.tsdb.path</c>.</summary>
    public void SaveData(string folder)
    {
        string data = Path.Combine(_folder.FullName, "data");
        foreach (string file in Directory.EnumerateFiles(data, "*", SearchOption.AllDirectories).Where(f => Path.GetFileName(f) != "lock"))
        {
            string copy = Path.Combine(folder, Path.GetRelativePath(data, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy, overwrite: true);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
            _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        _client.Dispose();
        _folder.Delete(recursive: true);
    }

    private string Output
    {
        get
        {
            lock (_output)
                return _output.ToString();
        }
    }

    private async Task<bool> IsReadyAsync()
    {
        long start = Stopwatch.GetTimestamp();
        using PeriodicTimer pause = new(Pause);
        while (!_process.HasExited && Stopwatch.GetElapsedTime(start) < Deadline)
        {
            try
            {
                using HttpResponseMessage reply = await _client.GetAsync("/-/ready");
                if (reply.IsSuccessStatusCode)
                    return true;
            }
            catch (HttpRequestException)
            {
                // The server does not listen yet: the loop ends when it exits or the deadline has passed.
            }
            await pause.WaitForNextTickAsync();
        }
        return false;
    }

    private void Keep(string? line)
    {
        lock (_output)
        {
            if (line is not null && _output.Length < OutputCharactersMax)
                _output.AppendLine(line);
        }
    }

    private static string Configuration(IEnumerable<Uri> nodes) => $"""
        global:
          scrape_interval: 1s
          scrape_timeout: 1s
        scrape_configs:
          - job_name: nodes
            metrics_path: /q/metrics
            static_configs:
              - targets: [{string.Join(", ", nodes.Select(n => $"'{n.Authority}'"))}]

        """;

    private static string ConfigurationIn(DirectoryInfo folder) => Path.Combine(folder.FullName, "prometheus.yml");
}
