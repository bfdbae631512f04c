namespace Aurigraph.Testbed.Systems;

/// <summary>macOS. The BSDs number their signals alike.</summary>
internal sealed class MacCalls() : UnixCalls(stopSignal: 17, continueSignal: 19)
{
    /// <inheritdoc/>
    public override string LibrariesAdvice => "Install the program again, built for this processor, on a current macOS.";
}
