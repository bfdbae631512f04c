using System.Text;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios;

/// <summary>Generates the documentation of all keys from their declarations.</summary>
public static class ScenarioKeyTable
{
    private const string Head =
        """
        # Keys of scenario files

        Generated from the code. In a path, `[]` stands for the items of a list, and `(name)` for one of several kinds of group.
        A key marked "default only" accepts only its default in this version. A key marked "not yet" is not supported.

        | kind of value | examples |
        | --- | --- |
        | duration | `80us`, `40ms`, `2s`, `5m` or `5min`, `3h`, `7d`, `2w`, `1y`, `1h30m`, `90 minutes` |
        | size | `64KB`, `384MB` (powers of ten), `64KiB`, `1GiB` (powers of two) |
        | network bandwidth, in bits | `10Gbps` |
        | disk bandwidth, in bytes | `500MB/s` |
        | rate | `200K/s` |
        | count | `512`, `100K`, `1M` |
        | ratio | `0.01`, `1%` |

        Tables and options take the same durations. The JSON Schema has only their short spellings.

        Any number, named option or boolean can be uncertain: `{ value: 40ms, range: [20ms, 80ms], source: "guess: two switches" }` or
        `{ value: disk, among: [memory, disk], source: ... }`. `aurigraph-sim run` uses `value`, and `aurigraph-sim capacity` draws from the
        range. The rows `UNCERTAIN` at the end describe these keys.

        Rows that start with `LATENCY` describe distributions, which may replace any latency. Rows that start with `COST` describe a cost
        with its uncertainty.

        | key | type | default | meaning |
        | --- | --- | --- | --- |

        """;

    /// <summary>The paths of all keys, with <c>[]</c> for the items of a list.</summary>
    public static IReadOnlyList<string> Paths { get; } = [.. KeyPaths.All.Select(p => p.Path).Distinct()];

    /// <summary>The text of the document, with a final newline.</summary>
    public static string Markdown()
    {
        StringBuilder text = new(Head.ReplaceLineEndings("\n"));
        HashSet<string> seen = [];
        foreach ((string path, Key key) in KeyPaths.All)
        {
            // Keys that occur in many places are listed once: distributions, times of faults, and uncertainty and source of a cost.
            string shown = Once(path);
            if (FaultKeys.Times.Contains(key))
                shown = $"faults[].{key.Name}";
            if (shown.Length > 0 && seen.Add(shown))
                text.Append("| `").Append(shown).Append("` | ").Append(TypeOf(key)).Append(" | ")
                    .Append(Default(key)).Append(" | ").Append(key.Meaning).Append(" |\n");
        }
        foreach ((string name, string type, string standard, string meaning) in UncertainForm.Keys)
            text.Append($"| `UNCERTAIN.{name}` | {type} | {standard} | {meaning} |\n");
        return text.ToString();
    }

    private static string Once(string path)
    {
        int stated = path.IndexOf(StatedShape<double>.Mark, StringComparison.Ordinal);
        if (stated >= 0)
            return "COST" + path[(stated + StatedShape<double>.Mark.Length)..];
        int bracket = path.IndexOf('(', StringComparison.Ordinal);
        if (bracket < 0 || !LatencyKeys.Distributions.Groups.Any(g => path[bracket..].StartsWith(g.Suffix, StringComparison.Ordinal)))
            return path;
        return "LATENCY" + path[bracket..];
    }

    private static string TypeOf(Key key) =>
        key.Support == Support.None ? "" : key.Form.Term.Replace("` or `", "`, `", StringComparison.Ordinal);

    private static string Default(Key key)
    {
        string value = key.IsRequired ? "required"
            : key.DefaultNote ?? key.Default switch
            {
                null => "none",
                "{}" => "defaults of its keys",
                "[]" => "none",
                _ => $"`{key.Default}`",
            };
        return key.Support switch
        {
            Support.DefaultOnly => $"{value}, default only",
            Support.None => "not yet",
            _ => value,
        };
    }
}
