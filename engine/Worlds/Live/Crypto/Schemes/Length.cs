namespace Aurigraph.Live.Crypto.Schemes;

/// <summary>Length checks for all schemes.</summary>
internal static class Length
{
    /// <summary>Throws if a length is not the expected one.</summary>
    /// <exception cref="ArgumentException">The length differs.</exception>
    public static void Require(int actual, int expected, string what, string parameter)
    {
        if (actual != expected)
            throw new ArgumentException($"{what} has {actual} bytes, but {expected} bytes were expected.", parameter);
    }
}
