namespace Aurigraph.Live.Endpoints.Replies;

/// <summary>A request is not valid or cannot be served. The client gets an error reply.</summary>
internal sealed class RequestRefusedException(Refusal refusal) : Exception(refusal.Error)
{
    /// <summary>The error reply.</summary>
    public Refusal Refusal { get; } = refusal;
}
