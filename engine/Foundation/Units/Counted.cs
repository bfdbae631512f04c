using System.Globalization;

namespace Aurigraph.Units;

/// <summary>Formats counts with their nouns for messages: "1 node", "1,200 nodes".</summary>
public static class Counted
{
    /// <summary>The count with its noun in the singular or plural.</summary>
    /// <param name="count">Not negative.</param>
    /// <param name="noun">The singular.</param>
    /// <param name="plural">The plural; null if it is the noun with an "s".</param>
    public static string Of(long count, string noun, string? plural = null) =>
        $"{count.ToString("#,0", CultureInfo.InvariantCulture)} {(count == 1 ? noun : plural ?? noun + "s")}";

    /// <summary>The count with its noun and a verb: "1 node is", "2 nodes are".</summary>
    /// <param name="count">Not negative.</param>
    /// <param name="noun">The noun in the singular; its plural must end with "s".</param>
    /// <param name="singular">The verb for one: "is", "was".</param>
    /// <param name="plural">The verb for all other counts: "are", "were".</param>
    public static string With(long count, string noun, string singular, string plural) =>
        $"{Of(count, noun)} {(count == 1 ? singular : plural)}";
}
