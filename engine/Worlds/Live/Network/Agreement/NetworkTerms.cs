using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using Aurigraph.Storage.Folders;
using Aurigraph.Worlds;

namespace Aurigraph.Live.Network.Agreement;

/// <summary>The settings that must be equal on all nodes of a network, and their digest. With other values, nodes would count other
/// quorums, or read or apply the same entry differently. All other settings may differ, so that a network can be changed node by node.
/// <para>The digest has 8 bytes of a SHA-256 of all terms, and then 2 bytes for each term, which tell where two digests differ.</para>
/// <para>Every release must compute the same digest. So the order of the terms and the text of their values are part of the protocol,
/// including the names of the enumerations in them. A new term must be empty for what earlier releases did.</para></summary>
public static class NetworkTerms
{
    private const int WholeSize = 8;
    private const int TermSize = 2;
    private const int NonceTerm = 8;
    private const int ApplicationTerm = 11;

    private static readonly (string Keys, Func<ExperimentDefinition, FormattableString> Value)[] Terms =
    [
        ("`consensus.protocol` or `consensus.quorum`", e => $"{e.Consensus.Protocol.Name} {e.Consensus.Quorum}"),
        ("`consensus.dissemination`", e => $"{e.Consensus.Dissemination}"),
        ("`consensus.leaseReads` or the times of leases", e => Leases(e.Consensus)),
        ("`crypto.scheme` or `crypto.verify`", e => $"{e.Crypto.Scheme} {(IsSigned(e) ? e.Crypto.Verify.ToString() : "")}"),
        ("`seed` or `live.accountSecret`", e => $"{AccountKeys.FingerprintOf(e) ?? (object)(IsSigned(e) ? e.Seed : 0)}"),
        ("the size of transactions", e => $"{e.Workload.TransactionSize.Bytes} {e.Crypto.SignatureSize.Bytes}"),
        ("`workload.accounts.count` or `workload.records`", e => $"{e.Workload.Accounts.Count}{InitialRecords(e)}"),
        ("`workload.submitTo`", e => $"{e.Workload.SubmitTo}"),
        ("`storage.nonces`", e => $"{e.Storage.Nonces}"),
        ("`storage.state`, `storage.engine` or whole checkpoints", e => $"{e.Storage.IsOnDisk} {e.Storage.WritesWholeCheckpoints}"),
        ("the slowdown", e => $"{e.Live.Slowdown:R}"),
        ("`application` or `execution`", e => $"{LedgerSetup.ApplicationOf(e)}{e.Schedule.Encode()}"),
    ];

    /// <summary>Computes the digest of a scenario: <see cref="SocketNetworkOptions.DigestSize"/> bytes.</summary>
    /// <exception cref="ClusterSecretException">The secret of the accounts cannot be used.</exception>
    public static ReadOnlyMemory<byte> DigestOf(ExperimentDefinition experiment)
    {
        string[] values = [.. Terms.Select(t => t.Value(experiment).ToString(CultureInfo.InvariantCulture))];
        byte[] digest = new byte[SocketNetworkOptions.DigestSize];
        Hash(string.Join('\n', values.Where(v => v.Length > 0)), digest.AsSpan(0, WholeSize));
        for (int i = 0; i < values.Length; i++)
        {
            if (values[i].Length > 0)
                Hash(values[i], digest.AsSpan(PlaceOf(i)));
        }
        return digest;
    }

    /// <summary>Reads the rule for nonces from the digest of another side.</summary>
    internal static NonceRule NoncesIn(ReadOnlySpan<byte> digest)
    {
        Span<byte> any = stackalloc byte[TermSize];
        Hash(nameof(NonceRule.Any), any);
        return digest[PlaceOf(NonceTerm)].SequenceEqual(any) ? NonceRule.Any : NonceRule.Ordered;
    }

    private static string InitialRecords(ExperimentDefinition experiment) =>
        experiment.SetUp.Records > 0 ? FormattableString.Invariant($" {experiment.Workload.Accounts.Records}") : "";

    /// <summary>Describes a side with another digest, as a clause with a remedy.</summary>
    internal static string Difference(
        ReadOnlyMemory<byte> here, ReadOnlyMemory<byte> there, string applicationHere = "", string applicationThere = "")
    {
        ReadOnlySpan<byte> termThere = there.Span[PlaceOf(ApplicationTerm)];
        if (applicationHere != applicationThere && !termThere.SequenceEqual(here.Span[PlaceOf(ApplicationTerm)]))
            return $"runs {LedgerSettings.Describe(applicationThere)}, but this side "
                + $"runs {LedgerSettings.Describe(applicationHere)}: start both with the same program and the same `application`";
        if (NoncesIn(here.Span) != NoncesIn(there.Span))
            return $"has `storage.nonces: {(NoncesIn(there.Span) == NonceRule.Any ? "any" : "ordered")}`, but this side has the other "
                + "rule: use the one that the ledger began with. A new node that has started with the wrong one needs an empty folder";
        string[] keys = [.. Terms.Where((_, i) => !here.Span[PlaceOf(i)].SequenceEqual(there.Span[PlaceOf(i)])).Select(t => t.Keys)];
        return $"runs another scenario (digest {Convert.ToHexStringLower(here.Span[..4])}.. here, "
            + $"{Convert.ToHexStringLower(there.Span[..4])}.. there){(keys.Length > 0 ? ", which differs in " : "")}"
            + $"{string.Join(" and in ", keys)}: start both with the same file and slowdown";
    }

    private static Range PlaceOf(int term) => (WholeSize + (term * TermSize))..(WholeSize + ((term + 1) * TermSize));

    private static bool IsSigned(ExperimentDefinition experiment) => experiment.Crypto.Scheme != SignatureScheme.None;

    /// <summary>A lease is safe only if no follower votes sooner than the leader assumes. Other timers affect no safety.</summary>
    private static FormattableString Leases(ConsensusSettings consensus)
    {
        if (consensus.LeaseReads)
            return $"{consensus.ElectionTimeoutMin.Nanoseconds} {consensus.ClockDrift:R}";
        return $"none";
    }

    private static void Hash(string text, Span<byte> into) =>
        SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, into.Length).CopyTo(into);
}
