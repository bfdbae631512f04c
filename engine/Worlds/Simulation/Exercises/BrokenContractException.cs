namespace Aurigraph.Simulation.Exercises;

/// <summary>The stores in an exercise have not done what their contract says.</summary>
/// <param name="what">What they have done, as a clause.</param>
public sealed class BrokenContractException(string what) : Exception(what)
{
    /// <summary>Ends the exercise unless the stores are right.</summary>
    /// <param name="isRight">Whether they are.</param>
    /// <param name="otherwise">What is wrong if they are not, as a clause.</param>
    internal static void Require(bool isRight, string otherwise)
    {
        if (!isRight)
            throw new BrokenContractException(otherwise);
    }

    /// <summary>Ends the exercise if an audit has found something.</summary>
    internal static void RequireNo(string? fault) => Require(fault is null, fault!);

    /// <summary>Returns the exception of a type that an action throws; null if it throws none.</summary>
    internal static T? Thrown<T>(Action action) where T : Exception
    {
        try
        {
            action();
            return null;
        }
        catch (T thrown)
        {
            return thrown;
        }
    }
}
