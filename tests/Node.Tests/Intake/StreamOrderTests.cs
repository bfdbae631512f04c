using Aurigraph.Applications;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Tests.Intake;

public sealed class StreamOrderTests
{
    private const int Size = 64;

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Another_call_with_the_same_nonce_replaces_a_refused_one_only_with_ordered_nonces(bool ordersNonces, int overtaking)
    {
        var order = new StreamOrder(ordersNonces);
        order.OnRefused(CallOf(data: 1, nonce: 5));

        Assert.Equal(overtaking, order.CountOvertaking([.. CallOf(data: 2, nonce: 5), .. CallOf(data: 1, nonce: 5)], Size));
    }

    [Fact]
    public void Without_ordered_nonces_a_deployment_may_come_again_with_another_nonce_but_a_call_may_not()
    {
        var order = new StreamOrder(ordersNonces: false);
        order.OnRefused(CallOf(data: 1, nonce: 5));
        Assert.Equal(1, order.CountOvertaking(CallOf(data: 1, nonce: 6), Size));

        order.OnRefused(ContractDeployment.AsCall(7, nonce: 5, [1], signatureBytes: 0));
        Assert.Equal(0, order.CountOvertaking(ContractDeployment.AsCall(7, nonce: 6, [1], signatureBytes: 0), Size));
    }

    private static byte[] CallOf(byte data, ulong nonce)
    {
        byte[] bytes = new byte[Size];
        Call.Write(bytes, new Transaction { Signer = 7, Data = [data] }, nonce);
        return bytes;
    }
}
