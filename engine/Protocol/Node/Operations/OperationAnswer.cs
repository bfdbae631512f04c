using Aurigraph.Units;

namespace Aurigraph.Node.Operations;

/// <summary>A validator's answer to a request. It may be lost.</summary>
/// <param name="Request">The request.</param>
/// <param name="From">The validator.</param>
/// <param name="Kind">The outcome.</param>
public sealed record OperationAnswer(OperationRequest Request, NodeId From, AnswerKind Kind)
{
    /// <summary>The result, if <see cref="Kind"/> is <see cref="AnswerKind.Done"/>.</summary>
    public StoreResult Result { get; init; }

    /// <summary>Whether the validator was the leader when it received the request.</summary>
    public bool Leads { get; init; }

    /// <summary>The leader, or none if the validator does not know it.</summary>
    public NodeId LeaderHint { get; init; }
}
