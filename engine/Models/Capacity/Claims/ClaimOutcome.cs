namespace Aurigraph.Capacity.Claims;

/// <summary>The verdict on a claim.</summary>
public enum ClaimOutcome
{
    /// <summary>The projection reaches the claim.</summary>
    Met,

    /// <summary>The projection misses the claim.</summary>
    NotMet,

    /// <summary>The claim's own premises rule it out, or the scenario cannot run at all.</summary>
    NotReachable,

    /// <summary>The parts that the source states give a different figure.</summary>
    ContradictsItself,

    /// <summary>The study does not decide it.</summary>
    NotJudged,

    /// <summary>The projection has the claimed figure, but only below the load at which it is claimed.</summary>
    NotReached,
}
