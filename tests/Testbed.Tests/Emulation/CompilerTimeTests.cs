using Aurigraph.Testbed.Emulation;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Tests.Emulation;

public sealed class CompilerTimeTests : IDisposable
{
    private readonly DirectoryInfo _thread = Directory.CreateTempSubdirectory();

    [Fact]
    public void Only_what_a_compiler_used_in_the_window_counts_and_it_stays_after_the_thread_has_ended()
    {
        string counters = Path.Combine(_thread.FullName, "schedstat");
        var compilers = new CompilerTime();
        File.WriteAllText(counters, "5000000000 0 0");
        compilers.Add(new NodeThread("busy", _thread.FullName));
        compilers.Count(At(8));
        compilers.Begin(new RunWindow(At(10), At(20)));

        File.WriteAllText(counters, "7000000000 0 0");
        compilers.Count(At(12));
        File.Delete(counters);
        compilers.Count(At(14));

        Assert.Equal(0.1, compilers.CoresOf("busy"), tolerance: 1e-9);
        Assert.Equal(0, compilers.CoresOf("idle"));
    }

    public void Dispose() => _thread.Delete(recursive: true);

    private static VirtualTime At(int second) => VirtualTime.Zero + Duration.FromSeconds(second);
}
