using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load;

/// <summary>Queries on their <see cref="QueryPath"/>. It fires to enter the next stage.</summary>
/// <param name="count">The number of queries.</param>
/// <param name="stages">The stages. Each fires the passage when it is done.</param>
/// <param name="ended">Called once: with <see cref="Applied"/> after the last stage, or with null if the queries fail.</param>
internal sealed class QueryPassage(int count, Action<QueryPassage>[] stages, Action<LogIndex?> ended) : IKernelEvent
{
    private int _stage;
    private bool _isOver;

    /// <summary>The number of queries.</summary>
    public int Count => count;

    /// <summary>How often threads for HTTP and gRPC wake for them.</summary>
    public double WakeUps { get; init; }

    /// <summary>The last entry that their answer includes, once the ledger has read it.</summary>
    public LogIndex Applied { get; set; }

    /// <summary>When they reached the ledger.</summary>
    public VirtualTime ArrivedAt { get; set; }

    /// <summary>Enters the next stage, unless the queries have failed.</summary>
    public void Fire(long argument)
    {
        if (!_isOver && _stage < stages.Length)
            stages[_stage++](this);
        else
            End(Applied);
    }

    /// <summary>Ends the queries without an answer.</summary>
    public void Fail() => End(null);

    private void End(LogIndex? applied)
    {
        if (_isOver)
            return;
        _isOver = true;
        ended(applied);
    }
}
