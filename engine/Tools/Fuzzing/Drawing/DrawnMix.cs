using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Gives some scenarios a mix. Its contracts are long enough for threads, and have few hot accounts, so that conflicts are
/// common.</summary>
internal static class DrawnMix
{
    private const double Share = 0.15;
    private const double CrowdedShare = 0.7;
    private const int NamedMax = 6;

    /// <summary>Draws the keys.</summary>
    /// <param name="swarm">The source of the draws, and the keys so far.</param>
    /// <param name="outline">The outline of the scenario.</param>
    /// <param name="drawn">The scenario with those keys.</param>
    public static void Draw(Swarm swarm, Outline outline, ExperimentDefinition drawn)
    {
        long room = new[] { drawn.Batching.MaxBytes, drawn.Mempool.MaxBytes, drawn.Batching.Window }.Min()!.Value.Bytes
            - drawn.Crypto.SignatureSize.Bytes;
        int least = CallLimits.SizeOf(NamedMax, Payments.DataBytes);
        bool fits = room >= least && drawn is { Application: null, Workload.Accounts.Count: >= NamedMax };
        if (!fits || outline.IsFullSize || outline.IsBusy || outline.StartsOlder || !swarm.Chance("has mix", Share))
            return;
        int kinds = swarm.Pick("kinds", 1, 2, 2, 4);
        KeyTree KindAt(int number)
        {
            Swarm kind = swarm.Item($"kind {number}");
            kind.Always("name", $"kind-{number}");
            kind.Always("share", 1.0 / kinds);
            if (number == 2)
                return kind.Keys; // Plain transfers.
            kind.Always("size", $"{Math.Min(room, kind.Pick("bytes", least, 250, 600, 3_000))}B");
            kind.Always("cpu", "0us", "100us", "200us", "200us");
            kind.Always("reads", 0, 1, 3);
            if (kind.Always("writes", 0, 1, 2, 2, 2, 3) == 0 || !kind.Chance("hot", 0.7))
                return kind.Keys;
            kind.Always("hot.accounts", 1, 1, 3);
            kind.Always("hot.share", 0.3, 0.7, 1);
            return kind.Keys;
        }
        swarm.Keys.Set("workload.mix", Enumerable.Range(1, kinds).Select(KindAt).ToArray());
        swarm.Always("node.applyParallelism", 1, 2, 3, 8, 16);
        if (outline.IsFull && swarm.Chance("crowded batches", CrowdedShare))
            CrowdBatches(swarm);
    }

    /// <summary>At the low rates of most seeds, a batch has one transaction and so no conflict. Only irregular transactions depend on
    /// what they read.</summary>
    private static void CrowdBatches(Swarm swarm)
    {
        swarm.Keys.Set("batching.maxTransactions", 100);
        swarm.Keys.Set("batching.maxDelay", "150ms");
        swarm.Keys.Set("simulation.irregular", 0.3);
        swarm.Keys.Set("workload.accounts.skew.zipf", 2);
    }
}
