using System.Reflection;
using System.Runtime.Loader;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Testbed.Tests.Sessions;

public class FreePortsTests
{
    [Fact]
    public void Two_programs_never_reserve_the_same_ports()
    {
        // A second copy of the assembly knows as little about the first as another program does.
        Assembly other = new AssemblyLoadContext("another program").LoadFromAssemblyPath(typeof(FreePorts).Assembly.Location);
        MethodInfo find = other.GetType(typeof(FreePorts).FullName!)!.GetMethod(nameof(FreePorts.Find))!;
        int[] ports = [.. Enumerable.Range(0, 4).SelectMany(_ => (int[])[FreePorts.Find(8)!.Value, (int)find.Invoke(null, [8])!])];
        Assert.Equal(ports.Distinct(), ports);
    }
}
