namespace Aurigraph.Units;

/// <summary>The share of the voters that makes a quorum, for elections and commits alike.</summary>
public enum QuorumRule
{
    /// <summary>floor(n / 2) + 1.</summary>
    Majority,

    /// <summary>n - floor((n - 1) / 3).</summary>
    Supermajority,
}

/// <summary>Computes quorum sizes.</summary>
public static class Quorum
{
    /// <summary>The number of voters that makes a quorum; 0 without voters.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The number of voters is negative.</exception>
    public static int Size(this QuorumRule rule, int voters)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(voters);
        return voters == 0 ? 0 : rule switch
        {
            QuorumRule.Majority => (voters / 2) + 1,
            QuorumRule.Supermajority => voters - ((voters - 1) / 3),
            _ => throw new ArgumentOutOfRangeException(nameof(rule), rule, "Unknown quorum rule."),
        };
    }
}
