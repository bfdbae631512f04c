using Aurigraph.Applications.Records;

namespace Aurigraph.Applications;

/// <summary>Describes a call to the author of its application.</summary>
internal static class CallWords
{
    private const int ShownNumbersMax = 4;

    /// <summary>The name of its kind, in backticks.</summary>
    public static string Kind(IApplication application, in Transaction call) => $"`{application.Kinds.ElementAtOrDefault(call.Kind)}`";

    /// <summary>Its signer, its accounts, its keys and the start of its data, in parentheses.</summary>
    public static string Content(in Transaction call)
    {
        long[] numbers = new long[Math.Min(ShownNumbersMax, call.Data.Length / sizeof(long))];
        for (int i = 0; i < numbers.Length; i++)
            numbers[i] = call.Number(i);
        string length = call.Data.Length == numbers.Length * sizeof(long) ? "" : $", {call.Data.Length} bytes of data";
        string keys = Listed("changes", call.WriteKeys) + Listed("reads", call.ReadKeys);
        return $"(signed by account {call.Signer}, writes [{string.Join(", ", call.Writes.ToArray())}], "
            + $"reads [{string.Join(", ", call.Reads.ToArray())}]{keys}, numbers [{string.Join(", ", numbers)}]{length})";
    }

    private static string Listed(string verb, ReadOnlySpan<string> keys) =>
        keys.IsEmpty ? "" : $", {verb} the keys [{string.Join(", ", keys.ToArray().Select(RecordKeys.Quoted))}]";
}
