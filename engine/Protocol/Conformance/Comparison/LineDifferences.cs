namespace Aurigraph.Conformance.Comparison;

/// <summary>Computes a shortest diff between expected and actual lines.</summary>
internal static class LineDifferences
{
    /// <summary>Most pairs of lines to compare; each takes four bytes. Longer answers are shown whole.</summary>
    private const long PairsMax = 10_000_000;

    /// <summary>Returns removed lines (<c>-</c>), added lines (<c>+</c>) and the lines around them ( ). Empty if all lines are
    /// equal.</summary>
    public static IReadOnlyList<string> Between(IReadOnlyList<string> expected, IReadOnlyList<string> actual)
    {
        if (expected.SequenceEqual(actual, StringComparer.Ordinal))
            return [];
        if ((long)expected.Count * actual.Count > PairsMax)
            return [.. expected.Select(line => $"-{line}"), .. actual.Select(line => $"+{line}")];
        int[,] common = LengthsOfCommonTails(expected, actual);
        var lines = new List<string>();
        int e = 0;
        int a = 0;
        while (e < expected.Count || a < actual.Count)
        {
            if (e < expected.Count && a < actual.Count && expected[e] == actual[a])
            {
                lines.Add($" {expected[e++]}");
                a++;
            }
            else if (a == actual.Count || (e < expected.Count && common[e + 1, a] >= common[e, a + 1]))
            {
                lines.Add($"-{expected[e++]}");
            }
            else
            {
                lines.Add($"+{actual[a++]}");
            }
        }

        return lines;
    }

    private static int[,] LengthsOfCommonTails(IReadOnlyList<string> expected, IReadOnlyList<string> actual)
    {
        int[,] lengths = new int[expected.Count + 1, actual.Count + 1];
        for (int e = expected.Count - 1; e >= 0; e--)
        {
            for (int a = actual.Count - 1; a >= 0; a--)
                lengths[e, a] = expected[e] == actual[a] ? lengths[e + 1, a + 1] + 1 : Math.Max(lengths[e + 1, a], lengths[e, a + 1]);
        }

        return lengths;
    }
}
