using Aurigraph.Consensus.Log;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Membership;

/// <summary>A log entry that changes the members. Each member adopts the change when it applies the entry.</summary>
/// <remarks>A change without steps and with <see cref="ChangeTransition.Auto"/> leaves a joint configuration.</remarks>
public sealed class ConfigurationChange : EntryPayload
{
    private const long SizeOfFrame = 16;
    private const long SizeOfStep = 8;
    private const long SizeOfDiskGeneration = 8;

    // Applied in this order. Never changed after construction.
    private readonly MemberChange[] _steps;

    // The caller's own bytes. Never changed after construction.
    private readonly byte[] _context;

    /// <summary>Creates a change. Its steps are applied one after the other and take effect together.</summary>
    /// <param name="steps">The steps, in order.</param>
    /// <param name="transition">How the group moves to the new configuration.</param>
    /// <param name="context">Bytes for the proposer's own use; ignored here.</param>
    public ConfigurationChange(
        IEnumerable<MemberChange> steps, ChangeTransition transition = ChangeTransition.Auto, ReadOnlySpan<byte> context = default)
    {
        ArgumentNullException.ThrowIfNull(steps);
        _steps = [.. steps];
        _context = context.ToArray();
        Transition = transition;
    }

    /// <summary>Leaves a joint configuration.</summary>
    public static ConfigurationChange Leave { get; } = new([]);

    /// <summary>The steps, in order.</summary>
    public IReadOnlyList<MemberChange> Steps => _steps;

    /// <summary>How the group moves to the new configuration.</summary>
    public ChangeTransition Transition { get; }

    /// <summary>The proposer's own bytes.</summary>
    public ReadOnlySpan<byte> Context => _context;

    /// <summary>Whether this leaves a joint configuration.</summary>
    public bool LeavesJoint => _steps.Length == 0 && Transition == ChangeTransition.Auto;

    /// <summary>Whether this enters a joint configuration.</summary>
    public bool EntersJoint => _steps.Length > 1 || Transition != ChangeTransition.Auto;

    /// <summary>Whether the leader automatically leaves the joint configuration that this change enters.</summary>
    public bool LeavesByItself => EntersJoint && Transition != ChangeTransition.Explicit;

    /// <inheritdoc/>
    public override long Size =>
        SizeOfFrame + (SizeOfStep * _steps.Length) + (SizeOfDiskGeneration * _steps.Count(s => s.DiskGeneration != 0)) + _context.Length;

    /// <inheritdoc/>
    public override ulong TraceHash
    {
        get
        {
            ulong hash = StableHash.Mix(StableHash.Mix(StableHash.Empty, (long)Transition), _steps.Length);
            foreach (MemberChange step in _steps)
            {
                hash = StableHash.Mix(StableHash.Mix(hash, (long)step.Kind), step.Node.Key);
                if (step.DiskGeneration != 0)
                    hash = StableHash.Mix(hash, step.DiskGeneration);
            }

            foreach (byte part in _context)
                hash = StableHash.Mix(hash, part);
            return hash;
        }
    }

    /// <inheritdoc/>
    public override string ToString() =>
        $"{Transition} change: {(_steps.Length == 0 ? "no steps" : string.Join(", ", _steps.Select(s => $"{s.Kind} {s.Node}")))}";
}
