using System.Runtime.CompilerServices;
using Aurigraph.Experiment.Faults;
using Aurigraph.Testbed.Faults;

namespace Aurigraph.Testbed.Tests;

public sealed class LiveFaultAppliersTests
{
    [Fact]
    public void Messages_name_exactly_the_kinds_that_live_runs_support()
    {
        string[] supported = [.. FaultKinds.All.Select(read => read.Method.ReturnType)
            .Where(kind => Example(kind).ApplierIn(LiveFaultAppliers.Instance) is not null)
            .Select(kind => $"`{Fault.NameOf(kind)}`")];
        Assert.Equal(LiveFaultAppliers.Supported, $"{string.Join(", ", supported[..^1])} and {supported[^1]}");
    }

    // Live runs slow down only disks. The other appliers read their fault only when it fires, so an empty one is enough.
    private static Fault Example(Type kind) => kind == typeof(SlowFault)
        ? new SlowFault(default, "leader", 1, 0.5, default, null, null) : (Fault)RuntimeHelpers.GetUninitializedObject(kind);
}
