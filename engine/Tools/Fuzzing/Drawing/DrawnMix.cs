using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Gives some scenarios a mix. Its contracts are long enough for threads, and have few hot accounts, so that conflicts are
/// common.</summary>
internal static class DrawnMix
{
    /// <summary>Room for the smallest call with a short signature.</summary>
    public const int BytesMin = 250;

    private const int NamedMax = 6;

    private const int KeysMax = 4;

    /// <summary>Room for a call with that many accounts and keys.</summary>
    private const int RecordCallBytes = 180;

    /// <summary>Draws the keys.</summary>
    /// <param name="swarm">The source of the draws, and the keys so far.</param>
    /// <param name="outline">The outline of the scenario.</param>
    /// <param name="drawn">The scenario with those keys.</param>
    public static void Draw(Swarm swarm, Outline outline, ExperimentDefinition drawn)
    {
        long room = new[] { drawn.Batching.MaxBytes, drawn.Mempool.MaxBytes, drawn.Batching.Window }.Min()!.Value.Bytes
            - drawn.Crypto.SignatureSize.Bytes;
        bool hasRecords = outline.Has(Feature.MixRecords);
        int least = hasRecords ? RecordCallBytes : CallLimits.SizeOf(NamedMax, Payments.DataBytes);
        if (!outline.Has(Feature.Calls))
            return;
        int kinds = swarm.Pick("kinds", 1, 2, 2, 4);
        KeyTree KindAt(int number)
        {
            Swarm kind = swarm.Item($"kind {number}");
            kind.Always("name", $"kind-{number}");
            kind.Always("share", 1.0 / kinds);
            if (number == 2 && !hasRecords)
                return kind.Keys; // Plain transfers.
            int bytes = outline.IsFullSize ? outline.TransactionBytes : kind.Pick("bytes", least, 250, 600, 3_000);
            kind.Always("size", $"{Math.Min(room, bytes)}B");
            kind.Always("cpu", "0us", "100us", "200us", "200us");
            kind.Always("reads", 0, 1, 3);
            if (hasRecords && (number == 1 || kind.Chance("records", 0.6)))
                DrawRecords(kind);
            if (kind.Always("writes", 0, 1, 2, 2, 2, 3) == 0 || !kind.Chance("hot", 0.7))
                return kind.Keys;
            kind.Always("hot.accounts", 1, 1, 3);
            kind.Always("hot.share", 0.3, 0.7, 1);
            return kind.Keys;
        }
        swarm.Keys.Set("workload.mix", Enumerable.Range(1, kinds).Select(KindAt).ToArray());
        swarm.Always("node.applyParallelism", 1, 2, 3, 8, 16);
        if (!hasRecords)
            return;
        swarm.Always("workload.records.existing", 1, 10, 40, 150);
        swarm.Sometimes("workload.records.ranks", "1K", "10000M");
    }

    private static void DrawRecords(Swarm kind)
    {
        int named = kind.Always("records.reads", 0, 0, 1) + kind.Always("records.changes", 0, 1, 1, 2);
        named += kind.Always<int>("records.creates", named == 0 ? [1] : [0, 0, 1]);
        if (named < KeysMax)
            kind.Always("records.deletes", 0, 0, 1);
        kind.Always("records.size", "1B", "20B", "300B", "3000B");
    }
}
