using System.Buffers;
using System.Text.Unicode;
using Aurigraph.Units;

namespace Aurigraph.Applications.Records;

/// <summary>The rules for the keys of records. They are part of the ledger's format.</summary>
public static class RecordKeys
{
    /// <summary>The longest key, in bytes of UTF-8.</summary>
    public const int BytesMax = 256;

    /// <summary>What a key must be, for error messages.</summary>
    public const string Rule = "a text of 1 to 256 bytes in UTF-8, without the character NUL";

    private const int ShownLengthMax = 60;

    /// <summary>Whether a text can be a key. NUL is left out because PostgreSQL cannot store it in a text.</summary>
    public static bool IsValid(string? key) => key is { Length: > 0 } && !key.Contains('\0', StringComparison.Ordinal)
        && Utf8.FromUtf16(key, stackalloc byte[BytesMax], out _, out _, replaceInvalidSequences: false) == OperationStatus.Done;

    /// <summary>A key for a message: in quotes, shortened, and without control characters.</summary>
    public static string Quoted(string? key) => $"\"{PrintableText.Short(key ?? "", ShownLengthMax)}\"";

    /// <summary>Lists accounts, and a negative number for each key, so that conflicts can be found among numbers alone. Two keys that
    /// happen to share a number only wait for each other.</summary>
    internal static ReadOnlySpan<int> WithAccounts(ReadOnlySpan<int> accounts, ReadOnlySpan<string> keys)
    {
        if (keys.IsEmpty)
            return accounts;
        int[] numbers = new int[accounts.Length + keys.Length];
        accounts.CopyTo(numbers);
        for (int i = 0; i < keys.Length; i++)
            numbers[accounts.Length + i] = ~(int)(StableHash.Mix(StableHash.Of(keys[i]), 0L) & int.MaxValue);
        return numbers;
    }

    /// <summary>Throws an <see cref="ArgumentException"/> unless a text can be a key.</summary>
    internal static void Require(string key)
    {
        if (!IsValid(key))
            throw new ArgumentException($"{Quoted(key)} is not a key. A key is {Rule}.", nameof(key));
    }
}
