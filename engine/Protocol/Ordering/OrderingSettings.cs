using Aurigraph.Units;

namespace Aurigraph.Ordering;

/// <summary>What the rules of ordering need to know about a validator and its network.</summary>
public sealed record OrderingSettings
{
    /// <summary>The validator.</summary>
    public required NodeId Self { get; init; }

    /// <summary>All validators, in order.</summary>
    public required IReadOnlyList<NodeId> Validators { get; init; }

    /// <summary>The nodes that create batches, in order.</summary>
    public required IReadOnlyList<NodeId> Origins { get; init; }

    /// <summary>How bodies reach validators.</summary>
    public required DisseminationMode Dissemination { get; init; }

    /// <summary>Bytes of bodies that an origin may have sent to this validator without credit. Also limits the bytes of bodies that this
    /// validator requests at once.</summary>
    public required ByteCount Window { get; init; }

    /// <summary>The <see cref="CreditDelay"/> of a network with few origins.</summary>
    public static Duration UsualCreditDelay { get; } = Duration.FromMilliseconds(50);

    /// <summary>How long to collect credits that are less than a quarter of the window.</summary>
    public Duration CreditDelay { get; init; } = UsualCreditDelay;

    /// <summary>Bytes of bodies that this validator may hold before it stops requesting more.</summary>
    public required ByteCount BodyBudget { get; init; }

    /// <summary>With dissemination through the leader: bytes of applied bodies that the log in memory may still hold.</summary>
    public ByteCount CarriedBytes { get => new(Constants.Of(NodeConstant.CarriedBodyBytes, field.Bytes)); init; } = new(2_000_000);

    /// <summary>The constants that a simulation has lowered.</summary>
    public NodeConstants Constants { get; init; } = NodeConstants.Usual;

    /// <summary>The most requests for bodies that a validator keeps for one other validator. It drops further ones, which then cost a
    /// whole timeout, so no validator has more requests open.</summary>
    public static int PullsMaxOf(NodeConstants constants) => constants.Of(NodeConstant.PulledBodies, 16_384);

    /// <summary>A body of at most this size is written together with its entry; 0 if every body gets a write of its own.</summary>
    public ByteCount SmallBody { get; init; }

    /// <summary>The maximum number of appends that wait for bodies.</summary>
    public required int MaxParkedAppends { get; init; }

    /// <summary>The maximum number of transactions in a leader's log that it has not applied, over all origins. 0 means no limit.</summary>
    public required int MaxInFlight { get; init; }

    /// <summary>The time between heartbeats.</summary>
    public required Duration Heartbeat { get; init; }

    /// <summary>The factor of a scale model; at least 1. The times in these settings include it. Every timer that is a constant must be
    /// multiplied by it.</summary>
    public double Slowdown { get; init; } = 1;

    /// <summary>Where signatures are checked; null if transactions are not signed.</summary>
    public required VerifyAt? Verify { get; init; }

    /// <summary>This validator's position among those of its container, from 0.</summary>
    public required int ContainerSlot { get; init; }

    /// <summary>The number of validators in its container.</summary>
    public required int ContainerSlots { get; init; }

    /// <summary>Whether bodies are written to disk apart from the entries that refer to them.</summary>
    internal bool WritesBodies => Dissemination == DisseminationMode.Parallel;
}
