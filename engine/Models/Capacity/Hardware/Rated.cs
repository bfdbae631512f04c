namespace Aurigraph.Capacity.Hardware;

/// <summary>A figure of an item that is for sale, with what else it may turn out to be. All three have the same unit.</summary>
/// <param name="Value">What a run uses; above 0.</param>
/// <param name="Low">The low end, at most the value.</param>
/// <param name="High">The high end, at least the value.</param>
/// <param name="IsGuess">Whether the list lacks it.</param>
public readonly record struct Rated(double Value, double Low, double High, bool IsGuess)
{
    /// <summary>A figure that the list states.</summary>
    public static Rated Exact(double value) => new(value, value, value, IsGuess: false);

    /// <summary>A guess that may be off by a factor of 2 either way.</summary>
    public static Rated Guess(double value) => new(value, value / 2, value * 2, IsGuess: true);

    /// <summary>The figure of so many items side by side.</summary>
    public Rated Times(double count) => new(Value * count, Low * count, High * count, IsGuess);

    /// <summary>The figure behind another limit.</summary>
    public Rated AtMost(Rated cap) => new(Math.Min(Value, cap.Value), Math.Min(Low, cap.Low), Math.Min(High, cap.High),
        (IsGuess && Low < cap.High) || (cap.IsGuess && cap.Low < High));
}
