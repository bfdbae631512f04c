using Aurigraph.Conformance.Transcripts;

namespace Aurigraph.Conformance.Comparison;

/// <summary>Fields that other versions of the format print in lines such as <c>1: StateLeader (Voter) Term:1 Lead:1 LeadEpoch:1</c> and
/// <c>2: StateProbe match=0 next=1 sentCommit=0</c>. The core has nothing to compare them with.</summary>
internal static class ExtraFields
{
    private static readonly string[] Compared = ["Term", "Lead", "match", "next", "pendingSnap", "inflight"];

    /// <summary>Returns the names of the extra fields in the expected answer of a directive; empty if its answer has no such
    /// lines.</summary>
    public static IReadOnlyList<string> In(Directive directive) =>
        [
            .. directive.Expected.Where(IsMember).SelectMany(line => line.Split(' ')).Where(IsExtra).Select(Name)
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>Returns a line without its extra fields.</summary>
    public static string Without(string line) => IsMember(line) ? string.Join(' ', line.Split(' ').Where(word => !IsExtra(word))) : line;

    private static bool IsMember(string line)
    {
        int digits = line.TakeWhile(char.IsAsciiDigit).Count();
        return digits > 0 && line.AsSpan(digits).StartsWith(": State", StringComparison.Ordinal);
    }

    private static bool IsExtra(string word) => Name(word) is { Length: > 0 } name && name.Length < word.Length - 1
        && name.All(char.IsAsciiLetterOrDigit) && char.IsAsciiLetter(name[0]) && !Compared.Contains(name, StringComparer.Ordinal);

    private static string Name(string word) => word.IndexOfAny(['=', ':']) is > 0 and var end ? word[..end] : "";
}
