using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of the group <c>simulation</c>.</summary>
internal static class SimulationKeys
{
    public static readonly Key<SimulationDetail> Detail = new("detail",
        new ChoiceShape<SimulationDetail>(("sizes", SimulationDetail.Sizes), ("full", SimulationDetail.Full)),
        "`sizes`: transactions are only counts and lengths, so millions a second can be simulated. `full`: nodes execute real " +
        "transactions, encode their messages, and run the real stores on files in memory. That suits small runs and regression tests.")
    {
        Default = "sizes",
    };
    public static readonly Key<ByteCount> SegmentSize = new("segmentSize",
        Quantities.Size.Between(new ByteCount(1_000), new ByteCount(1_000_000_000)),
        "With `detail: full`: the size of the files of logs and archives. With small files, a short run begins, reuses and deletes many.")
    {
        DefaultNote = "64MiB, as on a live node",
    };
    public static readonly Key<double> Irregular = new("irregular", Quantities.Probability,
        "With `detail: full`: the share of transactions that are no plain payment. They repeat an earlier one, reuse or skip nonces, " +
        "pay a large amount, name an unknown account, deploy a contract, or have a forged signature. The same share of submissions " +
        "also asks a node for a balance. With ordered nonces, a further client sends about 20 transfers a second by the manual's recipe.")
    {
        DefaultNote = "0",
    };
    public static readonly Key<double> ChangedCalls = new("changedCalls", Quantities.Probability,
        "With `detail: full` and an `application`: the share of calls that clients change before they send them. They change the " +
        "signer, the kind, the accounts, a number or the length of the data. `fuzz` sets this key for some seeds, unless you state it.")
    {
        DefaultNote = "0",
    };

    public static readonly GroupShape Group = new("the simulation group", Detail, SegmentSize, Irregular, ChangedCalls);

    /// <summary>The settings that a group describes; the defaults without a group.</summary>
    public static SimulationSettings Settings(KeyValues? group) => group is null ? SimulationSettings.Default
        : new SimulationSettings(group.Get(Detail))
        {
            SegmentSize = group.GetOr(SegmentSize, SimulationSettings.Default.SegmentSize),
            Irregular = group.GetOr(Irregular, 0),
            ChangedCalls = group.Has(ChangedCalls) ? group.Get(ChangedCalls) : null,
        };
}
