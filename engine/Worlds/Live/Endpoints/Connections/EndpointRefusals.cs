using Aurigraph.Live.Network;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>Counts HTTP connections and requests that were refused before a handler saw them, by <see cref="RefusalKind"/>: too many
/// connections, not HTTP, too large, or not complete in time.</summary>
internal sealed class EndpointRefusals
{
    private static readonly RefusalKind[] Kinds = [RefusalKind.Garbage, RefusalKind.Oversize, RefusalKind.Silence, RefusalKind.TooMany];
    private readonly long[] _counts = new long[(int)RefusalKind.Credit + 1];

    /// <summary>Counts of all kinds that can occur here, including zeros. Safe to read from any thread.</summary>
    public IReadOnlyDictionary<string, long> Counts => Kinds.ToDictionary(
        k => k.ToString().ToLowerInvariant(), k => Interlocked.Read(ref _counts[(int)k]), StringComparer.Ordinal);

    /// <summary>Counts a refusal.</summary>
    public void Add(RefusalKind kind) => Interlocked.Increment(ref _counts[(int)kind]);

    /// <summary>Counts a refusal by its HTTP status.</summary>
    public void AddStatus(int status) => Add(status switch
    {
        StatusCodes.Status413PayloadTooLarge or StatusCodes.Status414UriTooLong or StatusCodes.Status431RequestHeaderFieldsTooLarge =>
            RefusalKind.Oversize,
        StatusCodes.Status408RequestTimeout => RefusalKind.Silence,
        _ => RefusalKind.Garbage,
    });
}
