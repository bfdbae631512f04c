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
    public static readonly Key<double> DamagedBodies = new("damagedBodies", Quantities.Probability,
        "With `detail: full`: the share of messages with transactions in which a bit of those flips on the way, while the load lasts.")
    {
        DefaultNote = "0",
    };
    public static readonly Key<double> ChangedCalls = new("changedCalls", Quantities.Probability,
        "With `detail: full` and an `application`: the share of calls that clients change before they send them. They change the " +
        "signer, the kind, the accounts, a number or the length of the data. `fuzz` sets this key for some seeds, unless you state it.")
    {
        DefaultNote = "0",
    };
    public static readonly Key<IReadOnlyList<ListItem<LoweredConstant>>> Constants = new("constants",
        new ListShape<LoweredConstant>(new ConstantShape(), 0, 100),
        "With `detail: full`: lower values for sizes, capacities and time limits that are fixed on a live node, such as " +
        "`[trailEntries=16]`. `fuzz` sets them, so that small runs fill rings and cut snapshots into parts.")
    {
        DefaultNote = "none",
    };
    public static readonly Key<bool> Founding = new("founding", new SwitchShape(),
        "With `detail: full`: whether the validators start with empty disks and found the network, as real ones do. A node with a " +
        "`crash` at 0s and without `restartAfter` then does not run until a `restart` starts it.")
    {
        DefaultNote = "`false`",
    };
    public static readonly Key<int> StoredProtocol = new("storedProtocol",
        Quantities.Integer.Between(PeerVersions.Unagreed + 1, PeerVersions.Oldest - 1),
        "With `detail: full`: an older protocol version that the data folders have stored when the run begins, as after a stop of the " +
        "whole network for an upgrade. Transactions are refused until all nodes run. A `crash` at 0s works as with `founding`.")
    {
        DefaultNote = "none: the network uses a version of this release",
    };
    public static readonly Key<bool> Closing = new("closing", new SwitchShape(),
        "With `safety.liveness: on`: whether the run waits for the end of the last fault, starts the nodes that are still down, and " +
        "sends a transaction of each kind to each admitting node. All of them must get their outcomes. `fuzz` sets this key.")
    {
        DefaultNote = "`false`",
    };

    public static readonly GroupShape Group =
        new("the simulation group", Detail, SegmentSize, Irregular, DamagedBodies, ChangedCalls, Constants, Founding, StoredProtocol,
            Closing);

    /// <summary>The settings that a group describes; the defaults without a group.</summary>
    public static SimulationSettings Settings(KeyValues? group) => group is null ? SimulationSettings.Default
        : new SimulationSettings(group.Get(Detail))
        {
            SegmentSize = group.GetOr(SegmentSize, SimulationSettings.Default.SegmentSize),
            Irregular = group.GetOr(Irregular, 0),
            DamagedBodies = group.GetOr(DamagedBodies, 0),
            ChangedCalls = group.Has(ChangedCalls) ? group.Get(ChangedCalls) : null,
            Constants = group.Has(Constants) && group.Get(Constants).Count > 0
                ? new NodeConstants([.. group.Get(Constants).Select(item => item.Value)]) : NodeConstants.Usual,
            Founding = group.GetOr(Founding, false),
            StoredProtocol = group.Has(StoredProtocol) ? group.Get(StoredProtocol) : null,
            Closing = group.GetOr(Closing, false),
        };
}
