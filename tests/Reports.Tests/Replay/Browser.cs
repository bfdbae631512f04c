using System.Diagnostics;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Aurigraph.Reports.Tests.Replay;

/// <summary>A page in headless Chromium, controlled through the DevTools protocol.</summary>
internal sealed class Browser : IAsyncDisposable
{
    private const string Announcement = "DevTools listening on ";

    private readonly string _profile = Directory.CreateTempSubdirectory("aurigraph-browser-").FullName;
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromMinutes(2));
    private readonly ClientWebSocket _socket = new();
    private readonly Process _process;
    private string? _session;
    private int _calls;

    private Browser()
    {
        var start = new ProcessStartInfo(ProgramOnPath.Chromium!) { RedirectStandardError = true, UseShellExecute = false };
        foreach (string option in (string[])["--headless", "--disable-gpu", "--disable-quic", "--no-first-run",
            "--disable-background-networking", "--disable-component-update", "--disable-sync", "--window-size=1280,800",
            "--remote-debugging-port=0", $"--user-data-dir={_profile}", "about:blank"])
            start.ArgumentList.Add(option);
        if (Environment.IsPrivilegedProcess && !OperatingSystem.IsWindows())
            start.ArgumentList.Add("--no-sandbox"); // Chromium does not start as root with its sandbox.
        _process = Process.Start(start)!;
        _socket.Options.Proxy = null;
    }

    /// <summary>Opens a file and waits until it is loaded.</summary>
    public static async Task<Browser> OpenAsync(string file)
    {
        var browser = new Browser();
        try
        {
            await browser.LoadAsync(file);
            return browser;
        }
        catch
        {
            await browser.DisposeAsync();
            throw;
        }
    }

    /// <summary>Presses and releases a key.</summary>
    public async Task PressAsync(string key)
    {
        foreach (string type in (string[])["keyDown", "keyUp"])
            await CallAsync("Input.dispatchKeyEvent", new JsonObject { ["type"] = type, ["key"] = key, ["code"] = key });
    }

    /// <summary>Evaluates an expression, and waits for it if it is a promise.</summary>
    public async Task<string> EvaluateAsync(string expression)
    {
        JsonNode answer = await CallAsync("Runtime.evaluate",
            new JsonObject { ["expression"] = expression, ["awaitPromise"] = true, ["returnByValue"] = true });
        Assert.True(answer["exceptionDetails"] is null, answer.ToJsonString());
        return answer["result"]!["value"]?.ToString() ?? "";
    }

    public async ValueTask DisposeAsync()
    {
        _socket.Dispose();
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync();
        _process.Dispose();
        _deadline.Dispose();
        Directory.Delete(_profile, recursive: true);
    }

    private async Task LoadAsync(string file)
    {
        string? line;
        do
            line = await _process.StandardError.ReadLineAsync(_deadline.Token);
        while (line?.StartsWith(Announcement, StringComparison.Ordinal) == false);
        Assert.NotNull(line);
        await _socket.ConnectAsync(new Uri(line[Announcement.Length..]), _deadline.Token);
        JsonNode target = await CallAsync("Target.createTarget", new JsonObject { ["url"] = "about:blank" });
        JsonNode session = await CallAsync("Target.attachToTarget",
            new JsonObject { ["targetId"] = (string)target["targetId"]!, ["flatten"] = true });
        _session = (string)session["sessionId"]!;
        await CallAsync("Page.navigate", new JsonObject { ["url"] = new Uri(file).AbsoluteUri });
        await EvaluateAsync("""
            new Promise(done => {
              const check = () => document.getElementById("selected")?.textContent ? done("") : requestAnimationFrame(check);
              check();
            })
            """);
    }

    private async Task<JsonNode> CallAsync(string method, JsonObject parameters)
    {
        int id = ++_calls;
        var call = new JsonObject { ["id"] = id, ["method"] = method, ["params"] = parameters };
        if (_session is not null)
            call["sessionId"] = _session;
        await _socket.SendAsync(JsonSerializer.SerializeToUtf8Bytes(call), WebSocketMessageType.Text, true, _deadline.Token);
        while (true)
        {
            JsonNode answer = await ReceiveAsync();
            if ((int?)answer["id"] == id)
                return answer["result"] ?? throw new InvalidOperationException($"{method}: {answer.ToJsonString()}");
        }
    }

    private async Task<JsonNode> ReceiveAsync()
    {
        using var message = new MemoryStream();
        byte[] buffer = new byte[16_384];
        WebSocketReceiveResult part;
        do
        {
            part = await _socket.ReceiveAsync(buffer, _deadline.Token);
            message.Write(buffer, 0, part.Count);
        }
        while (!part.EndOfMessage);
        return JsonNode.Parse(message.ToArray())!;
    }
}
