using Aurigraph.Units;

namespace Aurigraph.Reports.Rehearsal;

/// <summary>A network that grew under load, one size after another. Each size has its own run, in which its last voter joins.</summary>
/// <param name="From">Name of the initial scenario.</param>
/// <param name="To">Name of the target scenario.</param>
/// <param name="OfferedTps">The load, which is the same for every size.</param>
/// <param name="Steps">The sizes in order, starting with that of <paramref name="From"/>. If a size was rolled back, it is the last
/// one.</param>
/// <param name="Rule">The criterion for rolling back a size.</param>
public sealed record NetworkGrowth(string From, string To, double OfferedTps, IReadOnlyList<GrowthStep> Steps, string Rule)
{
    /// <summary>The run in which the voter of the last size left again; null when no size was rolled back, or no voter had
    /// joined.</summary>
    public GrowthStep? Rollback { get; init; }

    /// <summary>Whether a size was rolled back.</summary>
    public bool IsRolledBack => Steps.Count > 0 && Steps[^1].Reason.Length > 0;

    /// <summary>The last size that was kept; null when even the first one failed.</summary>
    public GrowthStep? LastAccepted => Steps.LastOrDefault(s => s.Reason.Length == 0);

    /// <summary>The result in one sentence.</summary>
    public string Sentence => Steps.Count == 0 ? "No size was run."
        : !IsRolledBack ? $"Grew from {Steps[0].Voters} to {Steps[^1].Voters} voters "
            + $"in {Counted.Of(Steps.Count - 1, "step")}; every size was kept."
        : LastAccepted is { } grown && grown.Voters == Steps[^1].Voters
            ? $"{Joined(grown.Voters - Steps[0].Voters)}, but the settings of {To} broke the network: {Steps[^1].Reason}. Rolled back to "
                + $"{grown.Name} with the settings of {From}."
        : LastAccepted is { } kept ? $"Rolled back from {Steps[^1].Name} to {kept.Name}: {Steps[^1].Reason}.{RollbackText}"
        : $"Even the first size, {Steps[0].Name}, failed: {Steps[0].Reason}.";

    private static string Joined(int voters) =>
        voters == 1 ? "The new voter joined" : $"All {NumberFormat.WordInside(voters)} new voters joined";

    private string RollbackText => Rollback switch
    {
        null => "",
        { ChangeMs: { } ms, Reason.Length: 0 } left =>
            $" {left.Changed} left within {NumberFormat.Milliseconds(ms)}, and nothing was lost.",
        { ChangeMs: { } ms } left => $" {left.Changed} left within {NumberFormat.Milliseconds(ms)}: {left.Reason}.",
        { } stuck => $" Going back failed: {stuck.Reason}.",
    };
}

/// <summary>One size of the network.</summary>
/// <param name="Name">Name of the size, for example <c>21 voters</c>.</param>
/// <param name="Voters">Number of validators.</param>
/// <param name="Nodes">Number of all nodes.</param>
/// <param name="CommittedTps">Committed transactions per second.</param>
/// <param name="FinalityP95">95th percentile of finality in milliseconds; null when nothing became final.</param>
/// <param name="Lost">Number of acknowledged transactions that are missing.</param>
/// <param name="Reason">Why the size was rolled back; empty when it was kept.</param>
public sealed record GrowthStep(string Name, int Voters, int Nodes, double CommittedTps, double? FinalityP95, long Lost, string Reason)
{
    /// <summary>The validator that joined or left under load in this run; null when none did.</summary>
    public string? Changed { get; init; }

    /// <summary>Milliseconds from the request for the change until the new voters took effect; null when they never did.</summary>
    public double? ChangeMs { get; init; }
}
