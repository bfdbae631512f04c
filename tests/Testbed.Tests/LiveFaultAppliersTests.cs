using System.Runtime.CompilerServices;
using Aurigraph.Experiment.Faults;
using Aurigraph.Testbed.Faults;

namespace Aurigraph.Testbed.Tests;

public sealed class LiveFaultAppliersTests
{
    [Fact]
    public void Messages_name_exactly_the_kinds_that_live_runs_support()
    {
        // Appliers read the fault only when it fires, so an empty one is enough to ask for them.
        string[] supported = [.. FaultKinds.All.Select(read => read.Method.ReturnType)
            .Where(kind => ((Fault)RuntimeHelpers.GetUninitializedObject(kind)).ApplierIn(LiveFaultAppliers.Instance) is not null)
            .Select(kind => $"`{Fault.NameOf(kind)}`")];
        Assert.Equal(LiveFaultAppliers.Supported, $"{string.Join(", ", supported[..^1])} and {supported[^1]}");
    }
}
