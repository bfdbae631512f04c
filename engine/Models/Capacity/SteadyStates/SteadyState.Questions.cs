using Aurigraph.Measurement;

namespace Aurigraph.Capacity.SteadyStates;

// What a window can answer that is too short to show whether its load is sustained.
public sealed partial class SteadyState
{
    /// <summary>Whether an overload by retries has ended, so that most of a load is answered in time again.</summary>
    /// <param name="run">The window after the disturbance.</param>
    /// <param name="tps">Offered transactions per second, without retries.</param>
    public static bool HasOverloadEnded(Throughput run, double tps) => run.GoodputTps >= LoadShares.CarriedBriefly * tps;

    /// <summary>Whether a run without a drain has kept up with its load.</summary>
    /// <param name="run">Its window.</param>
    /// <param name="cutOff">The share of the window's transactions that its end may have cut off.</param>
    public static bool KeepsUp(Throughput run, double cutOff) =>
        run.Rejected <= LoadShares.RefusedMax * run.Submitted && run.CommittedTps >= (LoadShares.Carried - cutOff) * run.OfferedTps;
}
