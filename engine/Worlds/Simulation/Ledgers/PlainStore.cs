using System.Collections.Immutable;
using Aurigraph.Node.Operations;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>The key-value store, written as plainly as possible. A history of answers cannot show that a compare-and-set failed without
/// a reason, but the values can.</summary>
internal sealed class PlainStore
{
    private readonly Dictionary<int, long> _lastNumbers = [];

    /// <summary>The values by their keys.</summary>
    public ImmutableDictionary<string, string> Values { get; private set; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Applies an operation, unless its client has had this one or a later one.</summary>
    public void Apply(StoreOperation operation)
    {
        if (_lastNumbers.TryGetValue(operation.Client, out long last) && operation.Number <= last)
            return;
        _lastNumbers[operation.Client] = operation.Number;
        string? held = Values.GetValueOrDefault(operation.Key);
        if (operation.Kind == StoreOperationKind.CompareAndSet && held != operation.Expected)
            return;
        string? next = operation.Kind == StoreOperationKind.Append ? held + operation.Value : operation.Value;
        Values = next is null ? Values.Remove(operation.Key) : Values.SetItem(operation.Key, next);
    }
}
