using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Tests.Transactions;

public sealed class TransferTests
{
    [Fact]
    public void A_transaction_keeps_nothing_of_what_its_memory_held_before()
    {
        byte[] transaction = [.. Enumerable.Repeat((byte)0xAB, 250)];

        new Transfer(1, 2, 3, 4).Write(transaction);

        Assert.Equal(new Transfer(1, 2, 3, 4), Transfer.Read(transaction));
        Assert.Equal(new byte[250 - Transfer.MinSize], transaction[Transfer.MinSize..]);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(32)]
    [InlineData(33)]
    [InlineData(100)]
    public void A_reader_returns_each_complete_transaction_once_and_in_order(int count)
    {
        const int Size = 50;
        Transfer[] written = [.. Enumerable.Range(0, count).Select(i => new Transfer(i, i + 1, i + 2, (ulong)i + 3))];
        byte[] content = new byte[((count + 1) * Size) - 1];
        for (int i = 0; i < count; i++)
            written[i].Write(content.AsSpan(i * Size, Size));

        List<Transfer> read = [];
        var reader = new TransferReader(content, Size);
        while (reader.TryRead(out Transfer transfer))
            read.Add(transfer);

        Assert.Equal(written, read);
        Assert.False(reader.TryRead(out _));
    }
}
