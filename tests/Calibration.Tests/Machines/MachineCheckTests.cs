using Aurigraph.Calibration.Machines;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Calibration.Tests.Machines;

public sealed class MachineCheckTests
{
    [Fact]
    public void Every_finding_has_a_value_and_advice()
    {
        IReadOnlyList<MachineFinding> findings = MachineCheck.Run(Path.GetTempPath());

        Assert.Equal(
            "cores, memory, clock, open files, loopback, disk space, disk sync, file system, limits, "
            + "RocksDB, libsodium, BLAKE3, SQLite, Skia, HarfBuzz",
            string.Join(", ", findings.Select(f => f.Name)));
        Assert.DoesNotContain(findings, f => f.Value.Length == 0 || !f.Advice.EndsWith('.'));
    }

    [Fact]
    public void Missing_limits_are_named_with_their_remedy_but_are_not_required()
    {
        MachineFinding limits = MachineCheck.Limits(new WindowsCalls());

        Assert.Equal(("none: only Linux has control groups", false, false), (limits.Value, limits.IsFine, limits.IsRequired));
        Assert.EndsWith("For limits, run on Linux.", limits.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_native_library_loads() => Assert.All(NativeLibraryCheck.All, library => Assert.Equal("loads", library.Run().Value));

    [Fact]
    public void A_missing_library_is_named_with_what_needs_it()
    {
        MachineFinding finding = new NativeLibraryCheck("Absent", "this test", ["aurigraph-absent"]).Run();

        Assert.Equal((false, true), (finding.IsFine, finding.IsRequired));
        Assert.Contains("aurigraph-absent", finding.Value, StringComparison.Ordinal);
        Assert.StartsWith("It is needed for this test.", finding.Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/lib/libc.so.6: version `GLIBC_2.34' not found (required by /app/librocksdb.so)")]
    [InlineData("libgcc_s.so.1: cannot open shared object file: No such file or directory")]
    public void What_a_library_lacks_is_picked_from_the_paths_that_were_tried(string cause) => Assert.Equal(cause,
        NativeLibraryCheck.Cause("rocksdb", "Unable to load shared library 'rocksdb' or one of its dependencies.\n"
            + $"/app/rocksdb.so: cannot open shared object file: No such file or directory\n{cause}\n"));
}
