namespace Aurigraph.History.Regression;

/// <summary>Describes where the deliveries of two blocks differ. Pure.</summary>
public static class Divergence
{
    private const int EndMax = 5;

    /// <summary>Returns the first delivery that differs, and the last one before it.</summary>
    /// <param name="stored">Deliveries in the block of the recorded run.</param>
    /// <param name="now">Deliveries in the block of the new run.</param>
    public static IReadOnlyList<string> FirstDelivery(IReadOnlyList<string> stored, IReadOnlyList<string> now)
    {
        int same = CommonLength(stored, now);
        if (same == stored.Count && same == now.Count)
            return [];
        return
        [
            $"first differing delivery: {same} of the block",
            .. same > 0 ? [$"  both:   {stored[same - 1]}"] : Array.Empty<string>(),
            $"  stored: {At(stored, same)}",
            $"  now:    {At(now, same)}",
        ];
    }

    /// <summary>Returns the last deliveries of a block, for use when the recorded run is not available.</summary>
    public static IReadOnlyList<string> EndOfBlock(IReadOnlyList<string> now) => now.Count == 0
        ? []
        : ["this version cannot repeat the recorded run; the block now ends with", .. now.TakeLast(EndMax).Select(d => $"  {d}")];

    /// <summary>Returns how many elements at the beginning of two lists are equal.</summary>
    public static int CommonLength<T>(IReadOnlyList<T> first, IReadOnlyList<T> second)
        where T : IEquatable<T>
    {
        int same = 0;
        while (same < first.Count && same < second.Count && first[same].Equals(second[same]))
            same++;
        return same;
    }

    private static string At(IReadOnlyList<string> deliveries, int index) =>
        index < deliveries.Count ? deliveries[index] : "the trace ends here";
}
