using Aurigraph.Live.Network.Agreement;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

public sealed class NoticeFramesTests
{
    [Fact]
    public void A_notice_arrives_as_it_was_sent()
    {
        var plain = new PeerNotice(5, 4, 3);
        var history = new HistoryNotice(new LedgerPoint(new LogIndex(9), 1, 2), new LedgerPoint(new LogIndex(7), 3, 4))
        {
            Ledger = -11,
            LeaderCommit = new LogIndex(8),
        };
        PeerNotice[] notices =
        [
            plain, plain with { Ledger = -11 }, plain with { History = history with { Asks = true } },
            plain with { Ledger = -11, History = history with { IsApart = true } },
        ];

        Assert.All(notices, notice => Assert.Equal(notice, NoticeFrames.Read(NoticeCodec.Write(notice))));
    }
}
