using Aurigraph.Checkers.Linearizability.Histories;
using Aurigraph.Node.Operations;

namespace Aurigraph.Worlds.Clients.Operations;

/// <summary>The history of all client operations in order: one line for each invocation and each return.</summary>
internal sealed class OperationHistory(IOperationMix mix)
{
    private readonly List<string> _lines = [];

    /// <summary>Operations invoked.</summary>
    public long Invoked { get; private set; }

    /// <summary>Operations that took effect and were answered.</summary>
    public long Completed { get; private set; }

    /// <summary>Operations that did not take effect.</summary>
    public long Failed { get; private set; }

    /// <summary>Reads answered by leaders and by followers.</summary>
    public (long ByLeaders, long ByFollowers) Reads { get; private set; }

    /// <summary>All lines, each followed by a line feed.</summary>
    public string Text => string.Concat(_lines.Select(l => l + "\n"));

    public void Invoke(long process, StoreOperation operation)
    {
        Invoked++;
        _lines.Add(mix.Line(process, EventType.Invoke, operation, null, null));
    }

    /// <summary>Records an answer. The operation took effect, or it is a compare-and-set that found another value.</summary>
    public void Return(long process, OperationAnswer answer)
    {
        StoreOperation operation = answer.Request.Operation;
        bool isRead = operation.Kind == StoreOperationKind.Read;
        if (answer.Result.TookPlace)
            Completed++;
        else
            Failed++;
        if (isRead)
            Reads = answer.Leads ? (Reads.ByLeaders + 1, Reads.ByFollowers) : (Reads.ByLeaders, Reads.ByFollowers + 1);
        EventType type = answer.Result.TookPlace ? EventType.Ok : EventType.Fail;
        _lines.Add(mix.Line(process, type, operation, isRead ? answer.Result.Held : null, null));
    }

    /// <summary>Records that an operation did not take effect.</summary>
    public void Fail(long process, StoreOperation operation, string reason)
    {
        Failed++;
        _lines.Add(mix.Line(process, EventType.Fail, operation, null, reason));
    }

    /// <summary>Records that the outcome of an operation is unknown to its client.</summary>
    public void GiveUp(long process, StoreOperation operation, string reason) =>
        _lines.Add(mix.Line(process, EventType.Info, operation, null, reason));
}
