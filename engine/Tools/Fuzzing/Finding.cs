using System.Text.RegularExpressions;

namespace Aurigraph.Fuzzing;

/// <summary>What went wrong in a run.</summary>
/// <param name="Message">The first violation, or the error of the program.</param>
public sealed partial record Finding(string Message)
{
    /// <summary>Identifies the property and the place that broke: the message without nodes, times, numbers and the content of a call.
    /// Runs that break in the same way have the same signature.</summary>
    public string Signature { get; } = Details().Replace(Message.Split('\n')[0], "#");

    /// <summary>The broken property: the message up to its first colon.</summary>
    public string Property => Signature.Split(':')[0];

    [GeneratedRegex("""
        \b(?:validator|business|slim)-[0-9]+ (?:,\ (?:validator|business|slim)-[0-9]+)*
        | [0-9][0-9,./]* (?:ns|us|ms|s|m)?\b
        | `[^`]*`
        | \.\ This\ is\ a\ copy\ of\ its\ disk .*
        | \(signed\ by\ [^)]*\)
        | (?<=which\ changes\ ) (?:account|nothing) .*
        | (?<=total\ by\ ) -[0-9]+,
        """, RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace, Timeout.Infinite)]
    private static partial Regex Details();
}
