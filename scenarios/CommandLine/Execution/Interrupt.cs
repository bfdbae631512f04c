using System.Runtime.InteropServices;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Turns Ctrl-C and termination signals into a cancellation, so that results can still be written. A second signal ends the
/// process at once.</summary>
internal sealed class Interrupt : IDisposable
{
    private readonly CancellationTokenSource _source = new();
    private readonly PosixSignalRegistration[] _registrations;

    /// <summary>Starts to handle signals.</summary>
    /// <param name="ignoresCtrlC">For a child that its parent stops. Ctrl-C reaches all processes of a terminal, and the parent would
    /// measure the end of its children as an outage.</param>
    public Interrupt(bool ignoresCtrlC = false) => _registrations =
    [
        PosixSignalRegistration.Create(PosixSignal.SIGINT, ignoresCtrlC ? context => context.Cancel = true : Cancel),
        PosixSignalRegistration.Create(PosixSignal.SIGTERM, Cancel),
    ];

    /// <summary>Cancelled by the first signal.</summary>
    public CancellationToken Token => _source.Token;

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (PosixSignalRegistration registration in _registrations)
            registration.Dispose();
        _source.Dispose();
    }

    private void Cancel(PosixSignalContext context)
    {
        context.Cancel = !_source.IsCancellationRequested;
        _source.Cancel();
    }
}
