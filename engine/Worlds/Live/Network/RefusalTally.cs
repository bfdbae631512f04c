using System.Net;

namespace Aurigraph.Live.Network;

/// <summary>Counts incoming connections that were refused or closed, by reason. It logs only the first of a kind, the tenth, the hundredth
/// and so on, so that strangers cannot fill the log.</summary>
internal sealed class RefusalTally(Action<NetworkEvent> report)
{
    private readonly long[] _counts = new long[(int)RefusalKind.Credit + 1];

    /// <summary>Counts by reason. Reasons that did not occur are left out.</summary>
    public IReadOnlyDictionary<RefusalKind, long> Counts =>
        Enumerable.Range(0, _counts.Length).Where(k => Volatile.Read(ref _counts[k]) > 0)
            .ToDictionary(k => (RefusalKind)k, k => Volatile.Read(ref _counts[k]));

    public void Add(EndPoint? remote, RefusalKind kind, string why)
    {
        long count = Interlocked.Increment(ref _counts[(int)kind]);
        long power = 1;
        while (power < count)
            power *= 10;
        if (power == count)
            report(new ConnectionRefused(remote, kind,
                $"a connection from {remote?.ToString() ?? "an unknown address"} was closed: {why}"
                + $"{(count > 1 ? $" ({count} of this kind so far)" : "")}"));
    }
}
