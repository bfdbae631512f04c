using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Contracts.Tests.Network;

/// <summary>Unlimited cores that can be told to hold back bulk messages.</summary>
internal sealed class ControlledCores(Kernel kernel) : ICorePool
{
    private readonly Queue<(Duration Cost, IKernelEvent Completion, long Argument)> _held = new();
    private bool _holds;

    public void Hold() => _holds = true;

    public void Release()
    {
        _holds = false;
        while (_held.TryDequeue(out (Duration Cost, IKernelEvent Completion, long Argument) work))
            kernel.PostAfter(work.Cost, work.Completion, work.Argument);
    }

    public void Submit(CoreClass coreClass, int node, Duration cost, IKernelEvent completion, long argument = 0)
    {
        if (_holds && coreClass != CoreClass.Control)
            _held.Enqueue((cost, completion, argument));
        else
            kernel.PostAfter(cost, completion, argument);
    }

    public void SubmitJob(int node, Duration cost, int parallelism, IKernelEvent completion, long argument = 0) =>
        throw new NotSupportedException("The network submits no jobs.");
}
