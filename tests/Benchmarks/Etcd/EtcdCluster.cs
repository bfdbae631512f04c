using System.Diagnostics;
using System.Globalization;
using System.Net.Http;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using EtcdClient = Aurigraph.CommandLine.Tests.Learning.EtcdClient;

namespace Aurigraph.Benchmarks.Etcd;

/// <summary>Three members of etcd with its default settings. A load at a fixed rate is one put per transaction, sent to the JSON gateway of
/// the leader, which costs the followers nothing. Batches of puts are transactions of its gRPC interface.</summary>
internal sealed class EtcdCluster : ICluster
{
    private const int OperationsByDefault = 128;

    /// <summary>Under a flood of puts, the defaults would exceed the quota of 2 GB, and keep 100,000 entries in memory.</summary>
    private static readonly string[] ForPuts = ["--quota-backend-bytes", "8000000000", "--snapshot-count", "1000"];

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, MaxConnectionsPerServer = 256 });
    private readonly EtcdSettings _settings;
    private readonly int _firstPort = FreePorts.Find(6) ?? throw new IOException("No ports are free.");

    /// <summary>Starts the members in an empty folder.</summary>
    public EtcdCluster(EtcdSettings settings, string folder)
    {
        _settings = settings;
        string all = string.Join(',', Enumerable.Range(0, 3).Select(m => $"{NameOf(m)}={PeerUrl(m)}"));
        Members = [.. Enumerable.Range(0, 3).Select(m => new ServerProcess(
            settings.Etcd,
            [
                "--name", NameOf(m), "--data-dir", Path.Combine(folder, NameOf(m)), "--initial-cluster", all,
                "--listen-peer-urls", PeerUrl(m), "--initial-advertise-peer-urls", PeerUrl(m),
                "--listen-client-urls", ClientUrl(m), "--advertise-client-urls", ClientUrl(m),
                "--heartbeat-interval", $"{EtcdSettings.HeartbeatMs}", "--election-timeout", $"{EtcdSettings.ElectionTimeoutMs}",
                "--max-txn-ops", $"{Math.Max(OperationsByDefault, settings.Puts)}", .. settings.Puts > 0 ? ForPuts : [],
            ],
            new Dictionary<string, string>(StringComparer.Ordinal), Path.Combine(folder, $"{NameOf(m)}.log")))];
    }

    /// <inheritdoc/>
    public IReadOnlyList<ServerProcess> Members { get; }

    /// <inheritdoc/>
    public async Task<MemberStatus?> StatusAsync(int member)
    {
        try
        {
            JsonNode status = await PostAsync(member, "maintenance/status", []).ConfigureAwait(false);
            return (string?)status["leader"] is { } leader
                ? new MemberStatus(leader == (string?)status["header"]!["member_id"], Whole(status["raftTerm"]), Whole(status["raftIndex"]))
                : null;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public async Task<double> LoadAsync(int leader)
    {
        VirtualTime start = MonotonicClock.Instance.Now;
        List<Task<double>> puts = [];
        await Task.Factory.StartNew(
            () =>
            {
                // On a thread of its own, because Task.Delay is so coarse that puts would arrive in pairs and share a sync.
                while (puts.Count < _settings.Rate * EtcdSettings.StageSeconds)
                {
                    PreciseSleep.Until(start + Duration.FromSeconds((double)puts.Count / _settings.Rate));
                    puts.Add(PutAsync(leader));
                }
            },
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default).ConfigureAwait(false);
        double[] times = await Task.WhenAll(puts).ConfigureAwait(false);
        double[] measured = [.. times.Skip(_settings.Rate * EtcdSettings.WarmupSeconds).Order()];
        return measured[measured.Length / 2];
    }

    /// <inheritdoc/>
    public async Task FillAsync(int leader)
    {
        using var client = new EtcdClient(new Uri(ClientUrl(leader)).Authority);
        byte[] value = RandomNumberGenerator.GetBytes(_settings.PutBytes);
        var open = new ParallelOptions { MaxDegreeOfParallelism = _settings.OpenBatches };
        await Parallel.ForEachAsync(Enumerable.Range(0, _settings.Keys).Chunk(_settings.Puts), open,
            async (keys, _) => await client.PutAllAsync(keys, value).ConfigureAwait(false)).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task<(double PerSecond, long All)> SaturateAsync(int leader)
    {
        using var client = new EtcdClient(new Uri(ClientUrl(leader)).Authority);
        byte[] value = RandomNumberGenerator.GetBytes(_settings.PutBytes);
        var clock = Stopwatch.StartNew();
        long all = 0, measured = 0;
        await Task.WhenAll(Enumerable.Range(0, _settings.OpenBatches).Select(_ => KeepSendingAsync())).ConfigureAwait(false);
        return ((double)measured / (EtcdSettings.StageSeconds - EtcdSettings.PutWarmupSeconds), all);

        async Task KeepSendingAsync()
        {
            while (clock.Elapsed.TotalSeconds < EtcdSettings.StageSeconds)
            {
                await client.PutAllAsync(DrawKeys(), value).ConfigureAwait(false);
                Interlocked.Add(ref all, _settings.Puts);
                if (clock.Elapsed.TotalSeconds is >= EtcdSettings.PutWarmupSeconds and < EtcdSettings.StageSeconds)
                    Interlocked.Add(ref measured, _settings.Puts);
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (ServerProcess member in Members)
            member.Dispose();
        _http.Dispose();
    }

    private static string NameOf(int member) => $"etcd-{member + 1}";

    private static long Whole(JsonNode? text) => long.Parse((string)text!, CultureInfo.InvariantCulture);

    /// <summary>etcd refuses a transaction that puts one key twice.</summary>
    private HashSet<int> DrawKeys()
    {
        HashSet<int> keys = [];
        while (keys.Count < _settings.Puts)
            keys.Add(RandomNumberGenerator.GetInt32(_settings.Keys));
        return keys;
    }

    private string PeerUrl(int member) => $"http://127.0.0.1:{_firstPort + (2 * member)}";

    private string ClientUrl(int member) => $"http://127.0.0.1:{_firstPort + (2 * member) + 1}";

    private async Task<double> PutAsync(int member)
    {
        long start = Stopwatch.GetTimestamp();
        await PostAsync(member, "kv/put", new JsonObject
        {
            ["key"] = Convert.ToBase64String(BitConverter.GetBytes(RandomNumberGenerator.GetInt32(EtcdSettings.Accounts))),
            ["value"] = Convert.ToBase64String(RandomNumberGenerator.GetBytes(EtcdSettings.TransactionBytes)),
        }).ConfigureAwait(false);
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }

    private async Task<JsonNode> PostAsync(int member, string call, JsonObject request)
    {
        using var content = new StringContent(request.ToJsonString());
        using HttpResponseMessage reply = await _http.PostAsync(new Uri($"{ClientUrl(member)}/v3/{call}"), content).ConfigureAwait(false);
        return JsonNode.Parse(await reply.EnsureSuccessStatusCode().Content.ReadAsStringAsync().ConfigureAwait(false))!;
    }
}
