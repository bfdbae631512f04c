using Aurigraph.Units;

namespace Aurigraph.Node.Admission;

/// <summary>Decides which waiting submissions have their signatures checked together, and by how many threads. A thread takes what is
/// waiting and never waits for more, but a further thread begins only if a large group waits. So groups grow with the load, and an idle
/// node begins at once. Pure.</summary>
/// <typeparam name="T">A submission.</typeparam>
/// <param name="threads">The most threads that check at once; at least 1.</param>
internal sealed class SignatureQueue<T>(int threads)
{
    // The mempool bounds them.
    private readonly Queue<(T Submission, int Signatures)> _waiting = new();
    private long _signatures;
    private int _busy;

    /// <summary>Adds a submission with at least one signature.</summary>
    public void Add(T submission, int signatures)
    {
        _waiting.Enqueue((submission, signatures));
        _signatures += signatures;
    }

    /// <summary>Takes the oldest submissions, if their check should begin now. Its threads are busy until <see cref="Finish"/>.</summary>
    public (List<T> Submissions, int Threads)? Take()
    {
        int free = threads - _busy;
        if (_signatures == 0 || free == 0 || (_busy > 0 && _signatures < SignatureGroups.LargeMin))
            return null;
        long share = Math.Min(SignatureGroups.SizeMax, _signatures / SignatureGroups.ThreadsFor(_signatures, free));
        List<T> submissions = [];
        long taken = 0;
        // A thread fills its share unless that overfills its group. No submission is cut, but a large one gets several threads.
        do
        {
            (T submission, int signatures) = _waiting.Dequeue();
            submissions.Add(submission);
            taken += signatures;
        }
        while (taken < share && taken + _waiting.Peek().Signatures <= SignatureGroups.SizeMax);
        int woken = (int)Math.Clamp(taken / share, 1, free);
        _signatures -= taken;
        _busy += woken;
        return (submissions, woken);
    }

    /// <summary>A check on so many threads has ended.</summary>
    public void Finish(int finishedThreads) => _busy -= finishedThreads;
}
