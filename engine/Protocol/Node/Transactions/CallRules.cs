using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;

namespace Aurigraph.Node.Transactions;

/// <summary>Which calls a node takes from its clients. Nodes may differ in this: each executes whatever another has admitted.</summary>
/// <param name="Accounts">The number of accounts.</param>
/// <param name="SignatureBytes">The size of a signature.</param>
/// <param name="BytesMax">The largest call with its signature.</param>
public sealed record CallRules(long Accounts, int SignatureBytes, int BytesMax)
{
    /// <summary>The rules of a node that takes no call at all.</summary>
    public static CallRules None { get; } = new(0, 0, 0);

    /// <summary>The number of kinds in the node's scenario. With 0, it takes only deployments.</summary>
    public int Kinds { get; init; }

    /// <summary>The most CPU time that a stand-in may ask for, in nanoseconds. Without this limit, one client could stall all
    /// nodes.</summary>
    public long CpuNsMax { get; init; }

    /// <summary>The user's own application, which knows no plain transfers; null for the built-in one.</summary>
    public IApplication? Application { get; init; }

    /// <summary>The limits of its records. A node without records takes no call that names keys.</summary>
    public RecordLimits Records { get; init; }

    /// <summary>The most bytes of code that a call can deploy; may be 0.</summary>
    public int CodeBytesMax => Math.Clamp(BytesMax - SignatureBytes - CallLimits.HeadBytes, 0, ContractDeployment.CodeBytesMax);

    /// <summary>Says what is wrong with a transaction that has the mark of a call. Null if only its signature is left to check.</summary>
    /// <param name="transaction">All its bytes.</param>
    /// <param name="checksDigest">Whether to check the digest, which the load driver is trusted to compute.</param>
    public (string Error, string Expected)? FaultOf(ReadOnlySpan<byte> transaction, bool checksDigest = true)
    {
        const string Layout = "a call as docs/reference/api.md describes it";
        if (transaction.Length > BytesMax)
            return ($"the call has {transaction.Length} bytes", $"at most {BytesMax}; see `batching.maxBytes`");
        if (Call.HasKeys(transaction) && !Records.HasRecords)
            return ("the call names keys, but this network keeps no records", "a call without keys");
        if (!Call.TryRead(transaction, Accounts, out Transaction call) || CallLimits.SizeOf(call) + SignatureBytes > transaction.Length)
            return ($"a length or an account of the call is out of range{(Call.HasKeys(transaction) ? ", or a key is not UTF-8" : "")}",
                $"{Layout}, with accounts from 0 to {Accounts - 1}");
        if (checksDigest && !Call.HasItsDigest(transaction, call))
            return ("the digest of the call is wrong", Layout);
        if (call.Kind == Call.DeploymentKind)
            return call.Data.Length is > 0 and <= ContractDeployment.CodeBytesMax ? null
                : ($"the code has {call.Data.Length} bytes", $"at least 1 byte and at most {CodeBytesMax}");
        if (call.Kind >= Kinds)
            return ($"this node knows no calls of kind {call.Kind}", "a kind of the `workload.mix` or the `application` of its scenario");
        if (Application is RecordStandIns standIns && standIns.Exceeds(call))
            return ("the call asks for too large values", "at most the `records.size` of its kind in this node's `workload.mix`");
        return Application is null or RecordStandIns && Payments.CpuNsOf(call) > CpuNsMax
            ? ("the call asks for too much CPU time", $"at most {CpuNsMax} ns, the largest `cpu` in this node's `workload.mix`") : null;
    }
}
