namespace Aurigraph.Consensus.Membership;

/// <summary>The result of a configuration change.</summary>
/// <param name="Configuration">The new configuration, or the old one if the change is refused.</param>
/// <param name="Error">Why the change is refused, or <see cref="ChangeError.None"/>.</param>
public readonly record struct ChangeResult(MemberConfiguration Configuration, ChangeError Error)
{
    /// <summary>Whether the change is possible.</summary>
    public bool IsPossible => Error == ChangeError.None;
}
