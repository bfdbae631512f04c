using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>An uncertain input that affects the gain of a plan.</summary>
/// <param name="Input">The input.</param>
/// <param name="One">The gain at the low end of the range. For an input with a list of possible values, the smallest gain.</param>
/// <param name="Other">The gain at the high end of the range, or the largest gain.</param>
public sealed record PlanGuess(UncertainInput Input, PlanGain One, PlanGain Other);

/// <summary>The closed-form gain of a plan for one value of an input, with all other inputs as stated.</summary>
/// <param name="Value">The value as in scenario files.</param>
/// <param name="Now">The lowest ceiling without the plan, transactions per second.</param>
/// <param name="Planned">The lowest ceiling with the plan, transactions per second.</param>
public sealed record PlanGain(string Value, double Now, double Planned)
{
    /// <summary>Additional transactions per second.</summary>
    public double Gain => Planned - Now;
}
