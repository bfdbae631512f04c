using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Load;

/// <summary>Divides the load among the nodes that admit transactions.</summary>
public static class NodeShares
{
    /// <summary>Returns the share of each node. The shares add up to 1.</summary>
    /// <param name="nodes">Number of nodes.</param>
    /// <param name="exponent">Zipf exponent: the share of the k-th node is proportional to k^-exponent. 0 gives equal shares.</param>
    public static double[] Of(int nodes, double exponent)
    {
        if (exponent == 0)
            return [.. Enumerable.Repeat(1.0 / nodes, nodes)];
        double[] weights = [.. Enumerable.Range(1, nodes).Select(k => DeterministicMath.Pow(k, -exponent))];
        double sum = weights.Sum();
        return [.. weights.Select(w => w / sum)];
    }

    /// <summary>Divides clients by share. Rounds the cumulative sums, so the parts add up to <paramref name="clients"/>.</summary>
    public static int[] Clients(int clients, IReadOnlyList<double> shares)
    {
        int[] parts = new int[shares.Count];
        double sum = 0;
        int given = 0;
        for (int i = 0; i < parts.Length; i++)
        {
            sum += shares[i];
            int until = i == parts.Length - 1 ? clients : (int)Math.Round(sum * clients);
            parts[i] = until - given;
            given = until;
        }
        return parts;
    }
}
