using Aurigraph.Simulation.Time;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients;

namespace Aurigraph.Simulation.Load;

/// <summary>Runs the actions of clients as events of a kernel.</summary>
internal sealed class SimulatedClientClock(Kernel kernel) : IClientClock
{
    private readonly Pool<Call> _calls = kernel.PoolOf<Call>();

    /// <inheritdoc/>
    public VirtualTime Now => kernel.Now;

    /// <inheritdoc/>
    public void At(VirtualTime time, Action action)
    {
        Call call = _calls.TryTake() ?? new Call(_calls);
        call.Action = action;
        kernel.PostAt(time, call);
    }

    private sealed class Call(Pool<Call> pool) : IKernelEvent
    {
        public Action? Action { get; set; }

        public void Fire(long argument)
        {
            Action action = Action!;
            Action = null;
            pool.Return(this);
            action();
        }
    }
}
