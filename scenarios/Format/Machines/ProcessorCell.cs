using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Machines;

/// <summary>What a cell such as <c>8 vCPUs</c> or <c>AMD EPYC 7313, 16c/32t, 3 GHz</c> says about the processors of a machine.</summary>
/// <param name="Threads">Its hardware threads or vCPUs; null if the cell does not say.</param>
/// <param name="Cores">Its physical cores; null if the cell does not say.</param>
internal readonly partial record struct ProcessorCell(double? Threads, double? Cores)
{
    private const string Example = "8 cores / 16 threads";

    private static readonly Dictionary<string, int> Multiples = new(StringComparer.OrdinalIgnoreCase)
    {
        ["single"] = 1, ["dual"] = 2, ["quad"] = 4, ["hexa"] = 6, ["octa"] = 8, ["octo"] = 8,
    };

    /// <summary>Reads a cell.</summary>
    /// <param name="phrase">The cell.</param>
    /// <param name="isOfCores">Whether a bare number counts cores, and not threads.</param>
    /// <exception cref="TableException">The cell is bad.</exception>
    public static ProcessorCell Read(Phrase phrase, bool isOfCores)
    {
        _ = phrase.Take(Details());
        bool isEach = phrase.Take(Each()), isTotal = phrase.Take(Total());
        double? threads = Count(phrase, ThreadCount()), cores = Count(phrase, CoreCount());
        double sockets = Count(phrase, SocketCount()) ?? 1;
        bool isModel = phrase.Take(Model());
        double[] bare = [.. phrase.TakeQuantities().Select(number => (number.Count ?? 1) * phrase.Each(number, ListUnits.Counts))];
        phrase.RequireEnd(Example);
        ProcessorCell read = (threads, cores, bare) switch
        {
            // Sellers of virtual machines call their vCPUs cores.
            (null, { } stated, []) when !isOfCores && !isModel => new ProcessorCell(stated, null),
            (_, _, []) => new ProcessorCell(threads, cores),
            (null, null, [var only]) => isOfCores ? new ProcessorCell(null, only) : new ProcessorCell(only, null),
            (not null, null, [var only]) when isOfCores => new ProcessorCell(threads, only),
            (null, not null, [var only]) when !isOfCores && only >= cores => new ProcessorCell(only, cores),
            (null, null, [var first, var second]) when (second == first || second == 2 * first) && BothInHeader().IsMatch(phrase.Header) =>
                new ProcessorCell(second, first),
            _ => throw phrase.Bad($"has several figures; write for example `{Example}`"),
        };
        if (isEach && sockets == 1)
            phrase.Note("a machine whose cores are given for each processor is taken to have one processor");
        if (sockets > 1 && !isEach && !isTotal && read != default)
            phrase.Note("the cores of several processors are taken to be their sum; write `each` after them if they are not");
        return isEach ? new ProcessorCell(read.Threads * sockets, read.Cores * sockets) : read;
    }

    private static double? Count(Phrase phrase, Regex pattern)
    {
        double Value(Capture number) => Multiples.TryGetValue(number.Value, out int multiple) ? multiple : phrase.Number(number.Value);
        double[] counts = [.. phrase.TakeAll(pattern)
            .Select(found => found.Groups["factor"].Captures.Aggregate(1.0, (all, factor) => all * Value(factor))).Distinct()];
        return counts.Length > 1 ? throw phrase.Bad($"has several figures; write for example `{Example}`")
            : counts.Length == 1 ? counts[0] : null;
    }

    /// <summary>Clock rates and caches say nothing that a cost table could use. <see cref="MachineMarks"/> reads the other words.</summary>
    [GeneratedRegex(@"\bfor an? [0-9hm ]+ burst\b"
        + @"|(?:(?<=^[0-9]+\s*)[x×]\s*|(?<![\p{L}0-9.,]))[0-9]+(?:[.,][0-9]+)?(?:\s*[-/\u2013]\s*[0-9]+(?:[.,][0-9]+)?)?\s*ghz\+?"
        + @"|\b[0-9]+\s*mb?\s+(?:l3\s+)?cache\b|\b[0-9]{2,3}\s?w\b|\((?:r|tm)\)"
        + @"|\b(?:shared|dedicated|physical|virtual|logical|burst(?:able|ing)?|turbo|boost|base|with|ht|smt|hyper-?threading"
        + @"|x86(?:[-_]64)?|x64|amd64|arm(?:64)?|aarch64|64-bit)\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Details();

    [GeneratedRegex(@"\b(?:each|per (?:cpu|socket|processor))\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Each();

    [GeneratedRegex(@"\b(?:in )?total\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Total();

    // A model such as i7-8700T or 7302 T has more digits than a number of threads.
    [GeneratedRegex(@"(?<![-0-9.,])(?:(?<factor>[1-8])\s*[x×*]\s*)?(?:(?<factor>[0-9]+(?:[.,][0-9]+)?)[\s-]*(?:x\s*)?(?:(?:amd|intel)\s+)?"
        + @"(?:v-?cpus?(?: cores?)?|v-?cores?|threads?)|(?<factor>[0-9]{1,3})\s?t)\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex ThreadCount();

    [GeneratedRegex(@"(?<![-0-9.,])(?:(?<factor>[1-8])\s*[x×*]\s*)?(?:(?<factor>[0-9]+(?:\.[0-9]+)?|single|dual|quad|hexa|oct[ao])[\s-]*"
        + @"(?:cpu[\s-])?(?:cores?(?!\s+(?:i[3579]|ultra))|kerne|c(?:œ|oe)urs|ocpus?)|(?<factor>[0-9]{1,3})\s?c)\b",
        Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex CoreCount();

    [GeneratedRegex(@"^\s*(?:(?<factor>[1-8])\s*[x×*]|(?<factor>single|dual|quad))(?=\s*\p{L})", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex SocketCount();

    [GeneratedRegex(@"\b(?:intel|amd|xeon|epyc|ryzen|threadripper|opteron|core i[3579]|ampere|altra|graviton[0-9]?)\b"
        + @"(?:[\s®™-]+(?:[\p{L}0-9+]*[0-9][\p{L}0-9+]*|intel|xeon|epyc|ryzen|threadripper|core|ultra|altra|max|pro|gold|silver|bronze"
        + @"|platinum|scalable|[edw]|gen|rome|milan|genoa|turin|\p{L}+ (?:lake|rapids))\b\+?)*|\b(?:cpus?|processors?)\b",
        Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Model();

    [GeneratedRegex("core.*thread", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex BothInHeader();
}
