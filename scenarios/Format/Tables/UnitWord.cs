namespace Aurigraph.Scenarios.Tables;

/// <summary>A word of a heading that is spelled like a unit of time. Regions, hosts and products have such words, too, so its neighbours
/// decide.</summary>
/// <param name="Word">The word in lower case.</param>
/// <param name="Certainty">How surely it is a unit.</param>
internal readonly record struct UnitWord(string Word, Certainty Certainty)
{
    /// <summary>Words that say what was measured or how, and so are no names.</summary>
    private static readonly HashSet<string> Measures = new(StringComparer.Ordinal)
    {
        "in", "per", "since", "unit", "units", "latency", "latencies", "lat", "rtt", "rtts", "ping", "trip", "trips", "roundtrip", "delay",
        "way", "oneway", "owd", "time", "times", "duration", "value", "sample", "samples", "avg", "average", "mean", "median", "med", "min",
        "max", "stddev", "jitter", "bucket", "le", "lower", "upper", "bound", "sum", "count", "total", "t", "ts", "timestamp", "elapsed",
        "epoch", "unix", "offset", "start",
    };

    private static readonly HashSet<string> Places = new(StringComparer.Ordinal)
    {
        "east", "west", "north", "south", "central", "northeast", "northwest", "southeast", "southwest", "gov", "region", "eu", "europe",
        "uk", "ap", "apac", "asia", "aws", "gcp", "azure", "to", "from", "vs",
    };

    /// <summary>Whether it is taken as a unit.</summary>
    public bool IsUsed => Certainty >= Certainty.Likely;

    /// <summary>The word that is most surely a unit; null if none may be one.</summary>
    /// <param name="heading">The heading.</param>
    /// <param name="isUnit">Whether a word in lower case is spelled like a unit.</param>
    public static UnitWord? In(Heading heading, Func<string, bool> isUnit) => Enumerable.Range(0, heading.Words.Count)
        .Where(i => isUnit(heading.Words[i])).Select(i => (UnitWord?)new UnitWord(heading.Words[i], Judge(heading, i)))
        .Where(word => word?.Certainty > Certainty.Name).MaxBy(word => word?.Certainty);

    /// <summary>Whether a word is joined to a next one that makes a name of both, as in <c>ms-office</c> or <c>s-1</c>.</summary>
    public static bool BeginsName(Heading heading, int index) =>
        index + 1 < heading.Words.Count && IsJoint(heading.Before(index + 1)) && !IsMeasure(heading.Words[index + 1]);

    private static bool IsMeasure(string word) => Measures.Contains(word) || Heading.IsPercentile(word);

    private static bool IsJoint(string gap) => gap is "" or "-" or "_" or "." or ":" or "/" or "->" or "\u2013" or "\u2192";

    private static Certainty Judge(Heading heading, int index)
    {
        (string before, string after) = (heading.Before(index), heading.Before(index + 1));
        string? previous = index > 0 ? heading.Words[index - 1] : null;
        bool isLabel = (before.Contains('=', StringComparison.Ordinal) && previous != "unit") || after.StartsWith('=');
        if (isLabel || (previous is not null && before is "'" or "\u2019"))
            return Certainty.Name;
        bool isBracketed = before.AsSpan().ContainsAny('(', '[') && after.AsSpan().ContainsAny(")],;");
        Certainty certainty = isBracketed ? Certainty.Bracketed
            : (Certainty)Math.Min((int)ByNext(heading, index), (int)ByPrevious(heading, index));
        bool isCountry = heading.Written(index) == "US" && heading.Text.Any(char.IsLower);
        return isCountry && certainty > Certainty.Unlikely ? Certainty.Unlikely : certainty;
    }

    private static Certainty ByNext(Heading heading, int index)
    {
        string word = heading.Words[index], gap = heading.Before(index + 1);
        if (index + 1 == heading.Words.Count || !(IsJoint(gap) || string.IsNullOrWhiteSpace(gap)))
            return Certainty.Sure;
        string next = heading.Words[index + 1];
        bool followsMeasure = index > 0 && IsMeasure(heading.Words[index - 1]);
        if (IsMeasure(next))
            return word == "us" && !followsMeasure ? Certainty.Unlikely : Certainty.Sure;
        if (IsJoint(gap) && !(gap is "_" or "" && followsMeasure && IsJoint(heading.Before(index))))
            return Certainty.Name;
        if (word.Length > 3 || word[0] > 'z' || word == "ms")
            return Certainty.Sure;
        bool isPlace = (Places.Contains(next) && next is not ("to" or "from")) || char.IsDigit(next[0]);
        return isPlace ? Certainty.Name : heading.Says($"in {word}") ? Certainty.Likely : Certainty.Unlikely;
    }

    private static Certainty ByPrevious(Heading heading, int index)
    {
        string word = heading.Words[index], gap = heading.Before(index);
        if (index == 0 || IsMeasure(heading.Words[index - 1]))
            return Certainty.Sure;
        if (word == "us" && Places.Contains(heading.Words[index - 1]))
            return Certainty.Name;
        if (word is not ("us" or "ns" or "s" or "sec" or "m" or "h"))
            return word.Length > 2 || gap is not ("-" or ".") ? Certainty.Sure : Certainty.Name;
        if (IsJoint(gap) && gap is not ("_" or ""))
            return gap == "/" ? Certainty.Name : Certainty.Unlikely;
        // In `commit_us`, only the unit says what is measured. In `rtt prod_us`, it ends a name.
        int first = index;
        while (first > 0 && IsJoint(heading.Before(first)))
            first--;
        if (!heading.Words.Take(index).Any(IsMeasure))
            return first == index && word == "us" ? Certainty.Unlikely : Certainty.Sure;
        return first == index || heading.Words.Take(index).Skip(first).Any(IsMeasure) ? Certainty.Likely : Certainty.Unlikely;
    }
}
