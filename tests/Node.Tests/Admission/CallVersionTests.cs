using Aurigraph.Applications;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Tests.Admission;

public sealed class CallVersionTests
{
    private const int Size = 64;

    [Theory]
    [InlineData(5, false, false)]
    [InlineData(6, true, false)]
    [InlineData(7, true, true)]
    public void With_records_only_calls_that_name_keys_wait_for_the_later_version(int version, bool allowsPlain, bool allowsKeys)
    {
        var wait = new VersionWait(needed => version >= needed) { HasRecords = true };
        byte[] plain = CallOf(), keyed = CallOf("key");

        Assert.Equal(allowsPlain, wait.Allows(GroupOf(plain)));
        Assert.Equal(allowsKeys, wait.Allows(GroupOf(plain, keyed)));
        // Without their bytes, calls may have keys.
        Assert.Equal(allowsKeys, wait.Allows(new TransactionGroup([0]) { Shapes = GroupOf(plain).Shapes }));
    }

    private static TransactionGroup GroupOf(params byte[][] calls)
    {
        byte[] content = [.. calls.SelectMany(call => call)];
        return new TransactionGroup(new long[calls.Length], content, null) { Shapes = TransactionShape.AllOf(content, Size) };
    }

    private static byte[] CallOf(params string[] keys)
    {
        byte[] bytes = new byte[Size];
        Call.Write(bytes, new Transaction { Signer = 7, WriteKeys = keys }, nonce: 1);
        return bytes;
    }
}
