namespace Aurigraph.Testbed.Systems;

/// <summary>Windows. It has no signals, shell or control groups, and job objects are not used.</summary>
internal sealed class WindowsCalls : SystemCalls
{
    /// <inheritdoc/>
    public override string LibrariesAdvice =>
        "Install the Visual C++ runtime: `winget install Microsoft.VCRedist.2015+.x64`. RocksDB exists only for x86-64.";
}
