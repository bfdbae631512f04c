namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>Divides a limit evenly among the connections that use any of it. When the limit is reached, only those that have more than
/// their share are refused, so that a greedy client cannot lock the others out. Thread-safe.</summary>
internal sealed class FairShare
{
    private int _users;

    /// <summary>Returns the part of a new connection.</summary>
    public Part NewPart() => new(this);

    /// <summary>What one connection uses.</summary>
    internal sealed class Part(FairShare all)
    {
        private long _used;

        /// <summary>Uses more, or less if the amount is negative.</summary>
        public void Add(long amount)
        {
            long used = Interlocked.Add(ref _used, amount);
            int joined = Math.Sign(used) - Math.Sign(used - amount);
            if (joined != 0)
                Interlocked.Add(ref all._users, joined);
        }

        /// <summary>Whether the connection uses at most its share of a limit.</summary>
        public bool IsWithin(long limit) => Interlocked.Read(ref _used) <= limit / Math.Max(1, Volatile.Read(ref all._users));
    }
}
