using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Crypto;

public sealed class CheckAllocationTests
{
    [Theory]
    [InlineData(SignatureScheme.Ed25519)]
    [InlineData(SignatureScheme.EcdsaP256)]
    [InlineData(SignatureScheme.MlDsa44)]
    [InlineData(SignatureScheme.MlDsa65)]
    [InlineData(SignatureScheme.MlDsa87)]
    public void The_model_counts_what_the_library_allocates_for_a_check(SignatureScheme scheme)
    {
        using var keys = new AccountKeys(scheme, seed: 1);
        byte[] transaction = new byte[250 + keys.Scheme.SignatureSize];
        keys.Sign(0, transaction);
        long modelled = new CryptoSettings(scheme, VerifyAt.Ingress).CheckAllocation.Bytes;

        long allocated = Enumerable.Range(0, 5).Min(_ =>
        {
            long before = GC.GetAllocatedBytesForCurrentThread();
            Assert.True(keys.Verify(0, transaction));
            return GC.GetAllocatedBytesForCurrentThread() - before;
        });

        // The system's own library, and so a kilobyte more or less, differs between platforms.
        Assert.InRange(allocated, (0.85 * modelled) - 1_500, (1.1 * modelled) + 1_500);
    }
}
