using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.Live.Statuses;

/// <summary>A status as a value in Redis: rank, node, ticks of admission, ticks of finality or 0, nonce status or a dash, and the
/// transaction in Base64, separated by spaces. The log index and the result follow the node, as in
/// <c>business-1@20/nonce-used/other</c>: older releases accept no further field, and do not read the node of a final status. A result
/// code other than 0 comes after a third slash.</summary>
internal static class StatusText
{
    /// <summary>Writes each value that is ahead of the stored one, and returns what the last key then holds. The last argument is the
    /// lifetime in seconds.
    /// <para>A final status gives way only to one that says more, or that says that a later copy was paid.
    /// A rejected transaction may be submitted again, so among the others a
    /// node's later admission wins, and a rejection never replaces what another node has pending. Times of two nodes are never
    /// compared.</para></summary>
    public const string Merge = """
        local function knowsEarlier(node) return string.find(node, '/[^/]+/[^/]') ~= nil end
        local kept
        for i, key in ipairs(KEYS) do
          kept = redis.call('GET', key)
          local rank, node, at = string.match(ARGV[i], '^(%d) (%S+) (%d+) ')
          local oldRank, oldNode, oldAt = string.match(kept or '', '^(%d) (%S+) (%d+) ')
          local isAhead
          if not oldRank then isAhead = true
          elseif rank == '4' and string.find(node, '/applied/')
            and (string.find(oldNode, '/uncovered/') or string.find(oldNode, '/invalid/')) then isAhead = true
          elseif rank == '3' and oldRank == '3' then isAhead = knowsEarlier(node) and not knowsEarlier(oldNode)
          elseif tonumber(rank) >= 2 or tonumber(oldRank) >= 2 or (node == oldNode and at == oldAt) then
            isAhead = tonumber(rank) > tonumber(oldRank)
          elseif node == oldNode then isAhead = tonumber(at) > tonumber(oldAt)
          else isAhead = rank == '0' end
          if isAhead then
            kept = ARGV[i]
            redis.call('SET', key, kept, 'EX', ARGV[#KEYS + 1])
          end
        end
        return kept
        """;

    /// <summary>Writes the status that a node knows.</summary>
    public static string Write(TransactionStatus status, NodeId node)
    {
        // Of two copies of a transaction that became final, the one that was executed tells the client most.
        int rank = status.Status switch
        {
            "PENDING" => 0,
            "REJECTED" => 1,
            _ when status.Result.IsSkipped || status.NonceStatus is "USED" or "TOO_OLD" => 3,
            _ => status.NonceStatus is null && status.Result == default ? 2 : 4,
        };
        (TransferOutcome outcome, EarlierTransfer earlier) = status.Result;
        string result = outcome == TransferOutcome.Unknown ? ""
            : $"@{status.Index.Value.ToString(CultureInfo.InvariantCulture)}/{OutcomeWords.Of(outcome)}/{OutcomeWords.Of(earlier)}";
        if (status.Result.Code != 0)
            result += $"/{status.Result.Code.ToString(CultureInfo.InvariantCulture)}";
        return string.Create(CultureInfo.InvariantCulture, $"{rank} {node}{result} {status.AdmittedAt.UtcTicks} "
            + $"{status.FinalizedAt?.UtcTicks ?? 0} {status.NonceStatus ?? "-"} {Convert.ToBase64String(status.Bytes.Span)}");
    }

    /// <summary>Reads a value; null if it is not the status of the transaction with this ID.</summary>
    public static TransactionStatus? Read(string id, string text)
    {
        if (text.Split(' ') is not [[>= '0' and <= '4' and var rank], var node, var admitted, var final, var nonce, var content]
            || TimeOf(admitted) is not { } admittedAt || TimeOf(final) is not { } finalAt
            || nonce is not ("-" or "NEW" or "USED" or "TOO_OLD") || !Base64.IsValid(content))
            return null;
        byte[] bytes = Convert.FromBase64String(content);
        if (bytes.Length < Transfer.MinSize || !Convert.ToHexStringLower(SHA256.HashData(bytes)).StartsWith(id, StringComparison.Ordinal))
            return null;
        string status = rank == '0' ? "PENDING" : rank == '1' ? "REJECTED" : "FINALIZED";
        return new TransactionStatus(id, status, admittedAt, finalAt.UtcTicks > 0 ? finalAt : null, bytes)
        {
            NonceStatus = nonce == "-" ? null : nonce,
            Result = ResultIn(node),
            Index = IndexIn(node),
        };
    }

    private static TransferResult ResultIn(string node)
    {
        if (node.Split('/') is not [_, var outcome, var earlier, .. var rest])
            return default;
        TransferResult result = OutcomeWords.Read(outcome, earlier);
        return rest is [var text] && ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ushort code)
            ? result with { Code = code } : result;
    }

    private static LogIndex IndexIn(string node) =>
        node.Split('/')[0].Split('@') is [_, var text] && long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long at)
            ? new LogIndex(at) : LogIndex.Zero;

    private static DateTimeOffset? TimeOf(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long ticks) && ticks <= DateTimeOffset.MaxValue.UtcTicks
            ? new DateTimeOffset(ticks, TimeSpan.Zero) : null;
}
