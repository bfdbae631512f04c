using Aurigraph.V11;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>The ways in which a client can make a node hold memory without a token.</summary>
internal static class Hoarding
{
    /// <summary>Each habit, with a lower bound on what one connection of it holds.</summary>
    private static readonly Dictionary<string, (int Bytes, Func<ServedRecords, Task<RawConnection>> Begin)> Habits = new()
    {
        ["unfinished headers"] = (30_000, node => node.SendAsync($"GET /q/health HTTP/1.1\r\nX: {new string('x', 15_000)}\r\n")),
        ["a long address"] = (40_000, node => node.SendAsync(RawConnection.Get($"/api/v11/transactions/{new string('x', 8_000)}"))),
        ["an unfinished body"] = (60_000, node => node.SendAsync(
            "POST /api/v11/transactions HTTP/1.1\r\nHost: node\r\nContent-Type: application/json\r\nContent-Length: 64000\r\n\r\n"
            + new string(' ', 60_000))),
        ["unread replies"] = (60_000, node => node.SendAsync(
            string.Concat(Enumerable.Repeat(RawConnection.Get("/api/v11/transactions.proto"), 400)))),
        ["unfinished calls"] = (1_500_000, node => node.CallAsync("GetAccounts", UnfinishedMessage, isComplete: false, calls: 25)),
        ["calls with long headers"] = (1_500_000, node => node.CallAsync(
            "GetStatus", [0], isComplete: false, calls: 50, paddingBytes: 15_000)),
        ["unread short replies"] = (400_000, node => node.CallAsync(
            "GetAccounts", RawConnection.Framed(new AccountsRequest { Addresses = { 7 } }), isComplete: true, calls: 100, window: 0)),
        ["unread records"] = (1_000_000, node => node.CallAsync(
            "GetRecord", RawConnection.Framed(new RecordRequest { Key = "hoarded" }), isComplete: true, calls: 60)),
    };

    public static IEnumerable<string> Names => Habits.Keys;

    /// <summary>Announces 64,000 bytes, and has 60,000 of them.</summary>
    public static byte[] UnfinishedMessage => [0, 0, 0, 0xFA, 0, .. new byte[60_000]];

    /// <summary>Opens enough connections with a habit to make the node hold so many bytes.</summary>
    public static async Task<List<RawConnection>> BeginAsync(ServedRecords node, string habit, long bytes)
    {
        node.Records["hoarded"] = new byte[200_000];
        List<RawConnection> connections = [];
        while (connections.Count * Habits[habit].Bytes < bytes)
            connections.Add(await Habits[habit].Begin(node));
        return connections;
    }
}
