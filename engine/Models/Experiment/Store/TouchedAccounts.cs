using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>How many different accounts a number of uses touches, if each use is drawn independently. Popular accounts are used repeatedly,
/// so a batch, a write buffer or a checkpoint has fewer accounts than uses.
/// <para>Source: the coupon collector's problem with unequal probabilities, with uses as a Poisson process. An account that is used with
/// probability p is untouched after n uses with probability exp(-p n).</para></summary>
/// <param name="popularity">How often each account is used.</param>
public sealed class TouchedAccounts(AccountPopularity popularity)
{
    /// <summary>Points of <see cref="_sampled"/> from one power of two to the next.</summary>
    private const int Steps = 8;

    private const double UsesMax = 1e18;

    // Among, on a geometric grid; 0 where it is not computed yet. A simulation asks for every batch, and a sum has hundreds of terms.
    private double[]? _sampled;

    /// <summary>The expected number of different accounts.</summary>
    /// <param name="uses">Number of uses; not negative.</param>
    /// <returns>At most <paramref name="uses"/>, and at most all accounts.</returns>
    public double Among(double uses)
    {
        double sum = 0;
        foreach (PopularityGroup group in popularity.Groups)
            sum += group.Accounts * (1 - DeterministicMath.Exp(-group.Probability * uses));
        return Math.Min(sum, uses);
    }

    /// <summary>The share of uses that touch an account for the first time.</summary>
    /// <param name="uses">Number of uses; not negative. The share is 1 if there are none.</param>
    /// <returns>Above 0, at most 1.</returns>
    public double FirstShare(double uses) => uses <= 0 ? 1 : Math.Min(1, Among(uses) / uses);

    /// <summary>The probability that the next use touches an account for the first time.</summary>
    /// <param name="earlier">Number of uses before it; not negative.</param>
    public double NextIsNew(double earlier) => Math.Min(1, popularity.Groups
        .Sum(group => group.Accounts * group.Probability * DeterministicMath.Exp(-group.Probability * earlier)));

    /// <summary>The share of further uses that touch an account for the first time. Interpolated, to about 0.02.</summary>
    /// <param name="earlier">Number of uses before them; not negative.</param>
    /// <param name="uses">Number of further uses; positive.</param>
    /// <returns>From 0 to 1.</returns>
    public double NewShare(double earlier, double uses) => Math.Clamp((Near(earlier + uses) - Near(earlier)) / uses, 0, 1);

    private double Near(double uses)
    {
        if (uses < 1)
            return uses * Sampled(0);
        uses = Math.Min(uses, UsesMax);
        int power = Math.ILogB(uses);
        double place = (Math.ScaleB(uses, -power) - 1) * Steps;
        int index = (power * Steps) + (int)place;
        return Sampled(index) + ((place - (int)place) * (Sampled(index + 1) - Sampled(index)));
    }

    private double Sampled(int index)
    {
        double[] sampled = _sampled ??= new double[64 * Steps];
        if (sampled[index] == 0)
            sampled[index] = Among(Math.ScaleB(1 + ((double)(index % Steps) / Steps), index / Steps));
        return sampled[index];
    }
}
