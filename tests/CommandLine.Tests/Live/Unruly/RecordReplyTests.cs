using System.Net;
using System.Net.Http;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using Aurigraph.CommandLine.Tests.Live.Grpc;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.V11;
using static Aurigraph.CommandLine.Tests.Live.Unruly.ServedRecords;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>Clients ask for records of up to 1 MiB, and read the replies slowly or not at all.</summary>
public sealed class RecordReplyTests
{
    /// <summary>Has room for four of the largest values.</summary>
    private const long Memory = 9_000_000;

    [Fact]
    public async Task Any_value_arrives_whole_in_both_protocols()
    {
        await using ServedRecords node = await StartAsync(Memory);
        Random random = new(1);
        string everyCharacter = string.Concat(Enumerable.Range(0, 0x20000).Where(Rune.IsValid).Select(char.ConvertFromUtf32));
        byte[][] values =
        [
            [], new byte[LargestBytes], Encoding.UTF8.GetBytes(everyCharacter),
            .. Enumerable.Range(0, 12).Select(_ => random.GetItems<byte>([0, 0x22, 0x41, 0xFF], random.Next(40_000))),
            .. Enumerable.Range(0, 12).Select(_ => Encoding.UTF8.GetBytes(string.Concat(
                random.GetItems<string>(["\0", "\"", "\n", "a", "é", "日", "\u2028", "😀"], random.Next(20_000))))),
        ];
        const string Key = "a\"\\\né😀";

        foreach (byte[] value in values)
        {
            node.Records[Key] = value;
            JsonNode reply = JsonNode.Parse(await node.Http.GetStringAsync(PathOf(Key)))!;
            Assert.Equal((Key, true, 20), ((string?)reply["key"], (bool)reply["exists"]!, (int)reply["lastApplied"]!));
            Assert.Equal(Convert.ToBase64String(value), (string?)reply["value"]);
            Assert.Equal(Utf8.IsValid(value) ? Encoding.UTF8.GetString(value) : null, (string?)reply["text"]);
            Assert.Equal(
                new RecordReply { Value = Google.Protobuf.ByteString.CopyFrom(value), LastApplied = 20 }, await CallAsync(node, Key));
        }
        Assert.Equal("""{"key":"none","exists":false,"lastApplied":20}""", await node.Http.GetStringAsync(PathOf("none")));
        Assert.Equal(new RecordReply { LastApplied = 20 }, await CallAsync(node, "none"));
    }

    [Fact]
    public async Task Clients_that_stop_reading_one_record_share_its_memory_and_others_still_get_it()
    {
        await using ServedRecords node = await StartAsync(Memory);
        node.Records["large"] = new byte[LargestBytes];
        List<RawConnection> stalled = [];
        for (int client = 0; client < 12; client++)
        {
            stalled.Add(await node.SendAsync(RawConnection.Get(PathOf("large"))));
            stalled.Add(await node.CallAsync("GetRecord", Request("large"), isComplete: true));
        }
        foreach (RawConnection connection in stalled)
            await connection.ReadAsync(50_000);

        Assert.InRange(node.Memory.Held, LargestBytes, Memory);
        Assert.Equal(LargestBytes, (await CallAsync(node, "large")).Value.Length);
        Assert.DoesNotContain(stalled, connection => connection.IsReset);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Clients_that_stop_reading_are_closed_when_another_value_needs_their_room(bool isGrpc)
    {
        await using ServedRecords node = await StartAsync(Memory);
        RawConnection[] stalled = await FillRoomAsync(node, isGrpc);
        node.Records["wanted"] = new byte[LargestBytes];

        Assert.Equal(LargestBytes, (await CallAsync(node, "wanted")).Value.Length);

        await UntilAsync(() => stalled.Any(connection => connection.IsReset), "a client that does not read is closed");
    }

    [Fact]
    public async Task A_small_record_needs_no_room_and_closes_nobody()
    {
        await using ServedRecords node = await StartAsync(Memory);
        RawConnection[] stalled = await FillRoomAsync(node, isGrpc: false);
        node.Records["small"] = [1, 2, 3];

        Assert.Equal([1, 2, 3], (await CallAsync(node, "small")).Value.ToByteArray());
        Assert.Equal(HttpStatusCode.OK, (await node.Http.GetAsync(PathOf("small"))).StatusCode);
        Assert.DoesNotContain(stalled, connection => connection.IsReset);
    }

    [Fact]
    public async Task Many_readers_of_different_values_take_turns_and_each_gets_the_right_one()
    {
        // The clock stands still, so nobody is closed for being slow.
        await using ServedRecords node = await StartAsync(Memory, new EndpointSettings { Clock = new ManualClock() });
        foreach (int key in Enumerable.Range(0, 24))
            node.Records[$"{key}"] = [.. Enumerable.Repeat((byte)(128 + key), LargestBytes - key)];

        await Task.WhenAll(node.Records.Select(async record =>
        {
            Assert.True((await CallAsync(node, record.Key)).Value.Span.SequenceEqual(record.Value));
            JsonNode reply = JsonNode.Parse(await node.Http.GetStringAsync(PathOf(record.Key)))!;
            Assert.Equal(Convert.ToBase64String(record.Value), (string?)reply["value"]);
        }));
    }

    [Fact]
    public async Task A_client_does_not_wait_for_one_that_has_stalled_on_the_same_value()
    {
        await using ServedRecords node = await StartAsync(memory: 8_000_000, new EndpointSettings { Clock = new ManualClock() });
        (node.Records["shared"], node.Records["other"]) = (new byte[LargestBytes], new byte[LargestBytes]);
        using HttpResponseMessage first = await node.Http.GetAsync(PathOf("shared"), HttpCompletionOption.ResponseHeadersRead);
        await StallAsync(node, "shared", isGrpc: true);
        await first.Content.CopyToAsync(Stream.Null);

        using HttpResponseMessage next = await node.Http.GetAsync(PathOf("other"));

        Assert.Equal(HttpStatusCode.OK, next.StatusCode);
    }

    [Fact]
    public async Task A_reader_gets_the_new_value_while_a_stalled_one_holds_the_old()
    {
        await using ServedRecords node = await StartAsync(Memory);
        node.Records["changing"] = new byte[LargestBytes];
        await (await node.SendAsync(RawConnection.Get(PathOf("changing")))).ReadAsync(1);

        node.Records["changing"] = [.. new byte[LargestBytes - 1], 7];

        Assert.Equal(7, (await CallAsync(node, "changing")).Value[^1]);
    }

    [Fact]
    public async Task A_request_that_finds_no_room_in_time_is_told_to_ask_again()
    {
        // In this time, no reader falls behind.
        var timeout = TimeSpan.FromMilliseconds(40);
        ManualClock clock = new();
        await using ServedRecords node = await StartAsync(Memory, new EndpointSettings { Clock = clock, SubmissionTimeout = timeout });
        await FillRoomAsync(node, isGrpc: false);
        node.Records["wanted"] = new byte[LargestBytes];

        Task<HttpResponseMessage> asking = node.Http.GetAsync(PathOf("wanted"));
        await UntilAsync(() => clock.HasTimerIn(timeout), "the request waits");
        clock.Advance(timeout);

        using HttpResponseMessage reply = await asking;
        Assert.Equal((HttpStatusCode.ServiceUnavailable, TimeSpan.FromSeconds(1)), (reply.StatusCode, reply.Headers.RetryAfter?.Delta));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_client_that_takes_nothing_is_closed_after_the_time_limit_although_nobody_needs_its_room(bool isGrpc)
    {
        ManualClock clock = new();
        await using ServedRecords node = await StartAsync(Memory, new EndpointSettings { Clock = clock });
        node.Records["large"] = new byte[LargestBytes];
        RawConnection stalled = await StallAsync(node, "large", isGrpc);

        clock.Advance(Stuck.After);
        Assert.False(stalled.IsReset);

        await UntilAsync(
            () =>
            {
                clock.Advance(Stuck.After);
                return stalled.IsReset && node.Memory.Held < LargestBytes;
            },
            "the client is closed, and its reply dropped");
    }

    private static byte[] Request(string key) => RawConnection.Framed(new RecordRequest { Key = key });

    private static Task<RecordReply> CallAsync(ServedRecords node, string key) =>
        node.Grpc.Calls.GetRecordAsync(new RecordRequest { Key = key }, deadline: GrpcClient.Deadline).ResponseAsync;

    private static async Task<RawConnection> StallAsync(ServedRecords node, string key, bool isGrpc)
    {
        RawConnection connection = await (isGrpc
            ? node.CallAsync("GetRecord", Request(key), isComplete: true) : node.SendAsync(RawConnection.Get(PathOf(key))));
        await connection.ReadAsync(50_000);
        return connection;
    }

    private static async Task<RawConnection[]> FillRoomAsync(ServedRecords node, bool isGrpc)
    {
        var stalled = new RawConnection[4];
        for (int key = 0; key < stalled.Length; key++)
        {
            node.Records[$"{key}"] = new byte[LargestBytes];
            stalled[key] = await StallAsync(node, $"{key}", isGrpc);
        }
        return stalled;
    }
}
