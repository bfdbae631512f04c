namespace Aurigraph.Simulation.Time;

/// <summary>Keeps objects for reuse. The last one returned is the first one taken, so it is still in the processor's cache. An object that
/// is never returned, as after a crash, is left to the garbage collector.</summary>
internal sealed class Pool<T>
    where T : class
{
    // Tuples avoid the type check of each store into an array of references.
    private readonly ValueTuple<T>[] _unused = new ValueTuple<T>[1_024];
    private int _count;

    /// <summary>Takes an unused object; null if there is none.</summary>
    public T? TryTake() => _count == 0 ? null : _unused[--_count].Item1;

    /// <summary>Returns an object that nothing refers to any more.</summary>
    public void Return(T unused)
    {
        if (_count < _unused.Length)
            _unused[_count++].Item1 = unused;
    }
}
