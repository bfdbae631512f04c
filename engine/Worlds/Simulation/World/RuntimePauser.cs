using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>
/// Pauses one process from time to time, with all its nodes.
/// <para>Model. The time between two pauses and the length of each pause are drawn from distributions. During a pause, nothing of the
/// process runs on cores: running work is interrupted, and messages, jobs and sends queue. Disks and NICs continue. A timer that fires
/// during a pause still reaches its node at once, but whatever the node sends or computes as a result waits for the end of the
/// pause.</para>
/// <para>Not modelled: pauses that depend on memory allocation. Pauses continue while the nodes of the process are down.</para>
/// </summary>
internal sealed class RuntimePauser : IKernelEvent
{
    private const long Begin = 0;

    private readonly Kernel _kernel;
    private readonly CorePool _cores;
    private readonly int _process;
    private readonly RuntimePauses _pauses;
    private readonly SeededGenerator _generator;

    public RuntimePauser(Kernel kernel, CorePool cores, int process, RuntimePauses pauses, SeededGenerator generator)
    {
        (_kernel, _cores, _process, _pauses, _generator) = (kernel, cores, process, pauses, generator);
        PostNext();
    }

    /// <summary>A pause begins or ends.</summary>
    public void Fire(long argument)
    {
        if (argument == Begin)
        {
            _cores.Pause(_process);
            _kernel.PostAfter(_pauses.Length.Draw(_generator), this, 1);
        }
        else
        {
            _cores.Resume(_process);
            PostNext();
        }
    }

    private void PostNext() => _kernel.PostAfter(Duration.Max(new Duration(1), _pauses.Every.Draw(_generator)), this, Begin);
}
