using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>Counts the work of one node by the cost that applies to it, and by whether its event loop does it. Calibration compares these
/// counts with the CPU time of live nodes.</summary>
/// <param name="costs">The costs.</param>
/// <param name="scatter">Draws the costs of cold code; null to charge their mean.</param>
internal sealed class WorkMeter(NodeCosts costs, SeededGenerator? scatter = null)
{
    private static readonly int FirstJob = NodeCostKey.All.Count;

    private static readonly string[] Names =
        [.. NodeCostKey.All.Select(k => k.Name), .. Enum.GetValues<Operation>().Select(o => NodeCostKey.NameOf(o))];

    private readonly double[] _onLoop = new double[Names.Length];
    private readonly double[] _elsewhere = new double[Names.Length];

    /// <summary>The costs.</summary>
    public NodeCosts Costs => costs;

    /// <summary>Messages and submissions that the loop has handled.</summary>
    public double Messages => _onLoop[FirstJob + (int)Operation.MessageConstant] + _onLoop[(int)NodeCost.Submission];

    /// <summary>Transactions applied.</summary>
    public double Applied => Total(FirstJob + (int)Operation.ApplyPerTransaction);

    /// <summary>Bytes that clients have submitted.</summary>
    public double SubmittedBytes { get; set; }

    /// <summary>The part of <see cref="SubmittedBytes"/> in submissions that are large enough for a pool.</summary>
    public double LargeSubmittedBytes { get; set; }

    /// <summary>Bytes allocated for the requests of clients.</summary>
    public double AllocatedBytes { get; set; }

    /// <summary>Signatures checked.</summary>
    public double Verified => Total(FirstJob + (int)Operation.VerifySignature);

    /// <summary>Counts work and returns its CPU time in nanoseconds.</summary>
    public double Cost(NodeCost cost, double amount, bool isOnLoop = false)
    {
        (isOnLoop ? _onLoop : _elsewhere)[(int)cost] += amount;
        return costs.Of(cost) * amount;
    }

    /// <summary>The same for code that has left the caches. What ran meanwhile decides how long that takes, so it varies. Guess: it is
    /// exponential.</summary>
    public double ColdCost(NodeCost cost, double amount, bool isOnLoop = false) =>
        Cost(cost, amount, isOnLoop) is > 0 and var mean ? mean * (scatter?.NextStandardExponential() ?? 1) : 0;

    /// <summary>Counts work whose CPU time the caller charges.</summary>
    public void Count(Operation operation, double amount, bool isOnLoop = false) =>
        (isOnLoop ? _onLoop : _elsewhere)[FirstJob + (int)operation] += amount;

    /// <summary>Sets a count that another part keeps.</summary>
    public void Set(Operation operation, double total, bool isOnLoop) =>
        (isOnLoop ? _onLoop : _elsewhere)[FirstJob + (int)operation] = total;

    /// <summary>The CPU time of one cost so far, in nanoseconds.</summary>
    public double Spent(NodeCost cost, bool isOnLoop) => costs.Of(cost) * (isOnLoop ? _onLoop : _elsewhere)[(int)cost];

    /// <summary>The counts so far.</summary>
    public WorkCounts Read(Duration busy) => new(Named(_onLoop), Named(_elsewhere), busy);

    /// <summary>Rounds nanoseconds.</summary>
    public static Duration Time(double nanoseconds) => new((long)Math.Round(nanoseconds));

    private double Total(int index) => _onLoop[index] + _elsewhere[index];

    private static Dictionary<string, double> Named(double[] counts) =>
        Names.Zip(counts).Where(c => c.Second > 0).ToDictionary(c => c.First, c => c.Second, StringComparer.Ordinal);
}

/// <summary>Work whose cost every table states. The names are those of the costs.</summary>
internal enum Operation
{
    MessageConstant,
    MessagePerByte,
    VerifySignature,
    HashConstant,
    HashPerByte,
    BatchPerTransaction,
    ApplyPerTransaction,
    StoreReadCpu,
    StoreMissCpu,
    StoreMergePerByte,
    RequestPerTransaction,
}
