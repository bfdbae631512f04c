using Aurigraph.Testbed.Audits;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Tests;

public sealed class AuditFindingsTests
{
    [Theory]
    [InlineData(7, 7, 7)] // The same transactions, found by both checks.
    [InlineData(7, 0, 7)] // Found only by batch, because the log was compacted.
    [InlineData(0, 2, 2)] // The batch exists, but two of its transactions are missing.
    public void A_lost_transaction_is_counted_once(long byBatch, long oneByOne, long lost) =>
        Assert.Equal(lost, new AuditFindings(new AuditResult(0, byBatch, new Dictionary<(NodeId, long), long>()), 0, oneByOne, []).Lost);
}
