namespace Aurigraph.Node;

/// <summary>Puts the results of jobs that run in parallel back into the order in which they began.</summary>
/// <typeparam name="T">The result of a job.</typeparam>
internal sealed class Turns<T>
    where T : class
{
    private readonly Dictionary<long, T> _early = [];
    private long _begun;
    private long _taken;

    /// <summary>Returns the turn of a job that begins. Every job must complete; the caller bounds their number.</summary>
    public long Begin() => _begun++;

    /// <summary>Notes the result of a job.</summary>
    public void Complete(long turn, T result) => _early.Add(turn, result);

    /// <summary>Takes the result whose turn it is; null if that job has not completed.</summary>
    public T? Take()
    {
        if (_early.Remove(_taken, out T? result))
            _taken++;
        return result;
    }
}
