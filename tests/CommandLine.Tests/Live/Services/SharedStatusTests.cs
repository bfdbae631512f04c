using System.Collections.Concurrent;
using System.Security.Cryptography;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Services;
using Aurigraph.Live.Statuses;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Microsoft.Extensions.Logging.Abstractions;
using StackExchange.Redis;
using static Aurigraph.CommandLine.Tests.Live.Services.ServedNetwork;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>Statuses in a real Redis.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class SharedStatusTests
{
    private const string Unknown = "00000000000000000000000000000000";

    [Requires("redis-server")]
    public async Task Any_admitting_node_answers_and_says_when_it_could_not_ask()
    {
        using var redis = new TestRedis();
        await redis.StartAsync();
        await using var network = new ServedNetwork($"live.redis={{ at: '{redis.At}', password: '{redis.PasswordFile}' }}");
        await network.StartAsync();
        await UpAsync();
        string before = (await network.SubmitAsync(First, 1, 2, 3, 1))!;
        await FinalAsync(Second, before);
        Assert.Equal("404", await network.StatusAsync(Second, Unknown));

        foreach ((Action begin, Func<Task> end, int nonce) in ((Action, Func<Task>, int)[])
            [(redis.Pause, () => Task.Run(redis.Continue), 2), (redis.Kill, redis.StartAsync, 3)])
        {
            int logged = network.Nodes.Log.Count;
            begin();
            string during = (await network.SubmitAsync(First, 1, 2, 3, nonce))!;
            await FinalAsync(First, during);
            Assert.Equal("503", await network.StatusAsync(Second, during));
            await end();
            await UpAsync();
            await FinalAsync(Second, during);
            await FinalAsync(Second, before);
            Assert.Collection(network.Nodes.Log.Skip(logged).Where(l => l.StartsWith("business-2: live.redis", StringComparison.Ordinal)),
                l => Assert.Contains($"Redis at {redis.At} does not answer", l, StringComparison.Ordinal),
                l => Assert.Contains("is in use again", l, StringComparison.Ordinal));
        }
        Assert.DoesNotContain(network.Nodes.Log, l => l.Contains(redis.Password, StringComparison.Ordinal));

        Task UpAsync() => Eventually.HoldsAsync(async () => await network.Nodes.SumAsync("aurigraph_service_up", First, Second) == 2,
            () => $"both nodes use Redis: {string.Join('\n', network.Nodes.Log)}");

        Task FinalAsync(NodeId node, string id) =>
            Eventually.HoldsAsync(async () => await network.StatusAsync(node, id) == "FINALIZED", () => $"{node} calls {id} final");
    }

    [Requires("redis-server")]
    public async Task A_new_ledger_of_the_same_name_sees_no_status_of_the_old_one_but_restarted_nodes_do()
    {
        using var redis = new TestRedis();
        await redis.StartAsync();
        string setting = $"live.redis={{ at: '{redis.At}', password: '{redis.PasswordFile}' }}";
        string id;
        await using (var old = new ServedNetwork(setting))
        {
            await old.StartAsync();
            id = (await old.SubmitAsync(First, 1, 2, 3, 1))!;
            await Eventually.HoldsAsync(async () => await old.StatusAsync(Second, id) == "FINALIZED", () => "it is final");
            foreach (NodeId node in (NodeId[])[First, Second, Validator])
                await old.Nodes.StopAsync(node);
            await old.StartAsync();
            Assert.Equal("FINALIZED", await AnswerAsync(old));
        }
        await using var network = new ServedNetwork(setting);
        await network.StartAsync();

        Assert.Equal("404", await AnswerAsync(network));

        async Task<string> AnswerAsync(ServedNetwork asked)
        {
            string answer = "";
            await Eventually.HoldsAsync(async () => (answer = await asked.StatusAsync(Second, id)) != "503", () => "Redis is in use");
            return answer;
        }
    }

    [Requires("redis-server")]
    public async Task A_status_never_goes_backwards_and_expires()
    {
        using var redis = new TestRedis();
        await redis.StartAsync();
        await using RedisStatuses store = await RedisStatuses.OpenAsync(redis.Settings, redis.Password, "net");
        (NodeId Node, string Status, int Admitted, string? Nonce, string Kept)[] steps =
        [
            (First, "PENDING", 5, null, "PENDING"),
            (Second, "REJECTED", 9, null, "PENDING"), // The first node still has it.
            (First, "REJECTED", 5, null, "REJECTED"),
            (First, "PENDING", 5, null, "REJECTED"), // A late write.
            (First, "PENDING", 6, null, "PENDING"), // Submitted again.
            (First, "REJECTED", 5, null, "PENDING"),
            (Second, "FINALIZED", 1, null, "FINALIZED"),
            (First, "PENDING", 7, null, "FINALIZED"),
            (Second, "REJECTED", 8, null, "FINALIZED"),
            (Second, "FINALIZED", 1, "NEW", "FINALIZED NEW"),
            (First, "FINALIZED", 7, "USED", "FINALIZED NEW"),
        ];
        TransactionStatus status = new Remembered(1).Status;
        foreach ((NodeId node, string word, int admitted, string? nonce, string kept) in steps)
        {
            status = status with { Status = word, AdmittedAt = DateTimeOffset.UnixEpoch.AddSeconds(admitted), NonceStatus = nonce };
            await store.MergeAsync([status], node);
            TransactionStatus read = StatusText.Read(status.Id, (await store.ReadAsync(status.Id))!)!;
            Assert.Equal(kept, $"{read.Status} {read.NonceStatus}".Trim());
            Assert.Equal(status.Bytes.ToArray(), read.Bytes.ToArray());
        }
        await using ConnectionMultiplexer client = await ConnectionMultiplexer.ConnectAsync($"{redis.At},password={redis.Password}");
        Assert.InRange((await client.GetDatabase().KeyTimeToLiveAsync($"aurigraph:1:net:{status.Id}"))!.Value.TotalMinutes, 50, 60);
        Assert.Null(StatusText.Read(Unknown, (await store.ReadAsync(status.Id))!));
    }

    [Requires("redis-server")]
    public async Task Of_two_skipped_copies_the_status_that_knows_the_earlier_outcome_is_kept()
    {
        using var redis = new TestRedis();
        await redis.StartAsync();
        await using RedisStatuses store = await RedisStatuses.OpenAsync(redis.Settings, redis.Password, "net");
        TransferResult forgotten = new(TransferOutcome.NonceUsed);
        TransferResult known = new(TransferOutcome.NonceUsed, EarlierTransfer.Uncovered) { Code = 4 };
        TransactionStatus status = new Remembered(1).Status with { Status = "FINALIZED" };

        await store.MergeAsync([status with { Result = forgotten }], First);
        await store.MergeAsync([status with { Result = known }], Second);
        await store.MergeAsync([status with { Result = forgotten }], First);

        Assert.Equal(known, StatusText.Read(status.Id, (await store.ReadAsync(status.Id))!)!.Result);
    }

    [Requires("redis-server")]
    public async Task While_Redis_hangs_few_statuses_wait_and_all_remembered_ones_arrive_afterwards()
    {
        using var redis = new TestRedis();
        await redis.StartAsync();
        ConcurrentQueue<IStatusSource> remembered = new();
        var statuses = new SharedStatuses(redis.Settings, "net", First, NullLogger.Instance);
        await using var work = new BackgroundWork(stop => statuses.RunAsync(() => [.. remembered], Task.FromResult(1L), stop));
        await Eventually.HoldsAsync(() => statuses.Read().IsUp, () => "Redis is in use");
        redis.Pause();
        for (int i = 0; i < 4 * SharedStatuses.WaitingMax; i++)
        {
            var source = new Remembered(i);
            remembered.Enqueue(source);
            statuses.Share(source);
        }
        await Eventually.HoldsAsync(() => statuses.Read() is { IsUp: false, Backlog: 0 }, () => "nothing waits for a Redis that is down");
        redis.Continue();

        await Eventually.HoldsAsync(() => statuses.Read() is { IsUp: true, Backlog: 0 }, () => "all statuses are written");
        foreach (IStatusSource source in remembered.Where((_, i) => i % 127 == 0))
            Assert.Equal("PENDING", (await statuses.LookUpAsync(source.Id, null, CancellationToken.None)).Status?.Status);
    }

    private sealed class Remembered : IStatusSource
    {
        public Remembered(int nonce)
        {
            byte[] bytes = new byte[Transfer.MinSize];
            new Transfer(1, 2, 3, (ulong)nonce).Write(bytes);
            Status = new(Convert.ToHexStringLower(SHA256.HashData(bytes))[..32], "PENDING", DateTimeOffset.UnixEpoch, null, bytes);
        }

        public string Id => Status.Id;

        public TransactionStatus Status { get; }
    }
}
