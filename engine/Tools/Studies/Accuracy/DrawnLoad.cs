using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Chooses the load of a drawn design, from simulations alone.</summary>
/// <param name="machine">The machine that will run it.</param>
/// <param name="project">Simulates a design at a rate, with some overrides.</param>
internal sealed class DrawnLoad(LedgerMachine machine, Func<DrawnDesign, long, string[], RunResult> project)
{
    private const double UseTolerance = 0.02;
    private const int BisectionsMax = 10;

    /// <summary>Gives 160 samples of finality in the window.</summary>
    private const long TpsMin = 20;

    /// <summary>A design gets an overload only if the driver can offer this multiple of its projected highest rate.</summary>
    private const double OverloadMin = 1.25;

    /// <summary>The quota of business nodes that is meant to let the driver overload any design.</summary>
    private const double QuotaCores = 0.25;

    /// <summary>The first simulation for the highest rate: long enough for an election, and with compiled code as in the window.</summary>
    private static readonly string[] Short = ["warmup=6s", "duration=2s", "drain=1s", "runtime.start=warm"];

    /// <summary>An overloaded store first fills its write buffers, and then stalls for seconds at a time.</summary>
    private static readonly string[] Steady = ["warmup=10s", "duration=10s", "drain=1s", "runtime.start=warm"];

    /// <summary>Covers one interval between whole checkpoints.</summary>
    private static readonly string[] Probing = ["warmup=6s", "duration=4s", "drain=0s", "runtime.start=warm"];

    /// <summary>A run that carries what it is offered shows no limit.</summary>
    public static bool IsCarried(RunResult result) => result.Throughput.CommittedTps >= LoadShares.Carried * result.Throughput.OfferedTps;

    /// <summary>The design and its rate. If the driver cannot overload it, it is made slower.</summary>
    public (DrawnDesign Design, long Tps) Of(DrawnDesign design)
    {
        long most = machine.DriverTpsMax(design);
        if (design.Use is { } use)
            return (design, AtUse(design, use, most));
        double highest = Highest(design, most);
        if (design.IsOverloaded && highest * OverloadMin > most)
            return Of(Slower(design));
        return (design, Math.Clamp((long)(highest * design.LoadShare), TpsMin, most));
    }

    /// <summary>Signatures come first. A core checks them faster than the driver can sign, so a small quota follows. If nothing helps,
    /// the design gets the highest ordinary load.</summary>
    private static DrawnDesign Slower(DrawnDesign design) => design switch
    {
        { IsSigned: false } => design with { IsSigned = true },
        { Limit: DrawnLimit.Machine or DrawnLimit.Thread } => design with { Limit = DrawnLimit.Quota, Budget = QuotaCores },
        { Limit: DrawnLimit.Quota, Budget: > QuotaCores } => design with { Budget = design.Budget / 2 },
        _ => design with { LoadShare = DesignDraw.ShareMax },
    };

    /// <summary>Making and rejecting far too much takes CPU time from the nodes. So a rate far below the offered one is only a start, and
    /// is doubled until it is an overload.</summary>
    private double Highest(DrawnDesign design, long most)
    {
        double highest = project(design, most, Short).Throughput.CommittedTps;
        for (bool mayBeHigher = true; mayBeHigher && highest * 4 < most;)
        {
            RunResult doubled = project(design, (long)Math.Max(TpsMin, highest * 2), Steady);
            mayBeHigher = IsCarried(doubled) && doubled.Throughput.CommittedTps > highest;
            highest = doubled.Throughput.CommittedTps;
        }
        return highest;
    }

    /// <summary>Use is far from proportional to the load, because small batches are expensive. So the load is found by bisection.</summary>
    private long AtUse(DrawnDesign design, double wanted, long most)
    {
        (long low, long high) = (TpsMin, most);
        for (int step = 0; step < BisectionsMax; step++)
        {
            long tps = (long)Math.Sqrt(low * high);
            RunResult run = project(design, tps, Probing);
            double use = run.Throughput.Rejected > 0 ? 1 : run.Bottleneck.Utilisation;
            if (Math.Abs(use - wanted) <= UseTolerance)
                return tps;
            (low, high) = use < wanted ? (tps, high) : (low, tps);
        }
        return low;
    }
}
