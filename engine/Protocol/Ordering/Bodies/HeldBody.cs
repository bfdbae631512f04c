using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>A body in a validator's memory, from its arrival until it is durable and applied.</summary>
public sealed class HeldBody
{
    internal HeldBody(BatchBody body, bool pulled, VirtualTime arrived) => (Body, IsPulled, Arrived) = (body, pulled, arrived);

    /// <summary>The body.</summary>
    public BatchBody Body { get; }

    /// <summary>The reference of its batch.</summary>
    public BatchReference Reference => Body.Reference;

    /// <summary>Whether it was pulled rather than pushed.</summary>
    internal bool IsPulled { get; }

    /// <summary>When it arrived.</summary>
    public VirtualTime Arrived { get; }

    /// <summary>Whether its entry may enter the log: the body was checked and, if it is written separately from its entry, is
    /// durable.</summary>
    internal bool IsReady { get; set; }

    /// <summary>Whether it is written with its entry. Only <see cref="BodyTable"/> sets this.</summary>
    internal Deferral Deferral { get; set; }

    /// <summary>Whether this validator checks its signatures, or has checked them.</summary>
    internal bool IsVerified { get; set; }

    /// <summary>When the disk got it, and the bytes of bodies that the disk had to write then, including its own.</summary>
    internal (VirtualTime Began, long Bytes) Write { get; set; }

    /// <summary>Whether it has left memory.</summary>
    internal bool IsReleased { get; set; }
}
