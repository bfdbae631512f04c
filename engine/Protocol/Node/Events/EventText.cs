using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>Texts that several events share.</summary>
internal static class EventText
{
    /// <summary>Entries as a range of indices, with the terms of the first and the last one.</summary>
    public static string Of(IReadOnlyList<LogEntry> entries) => entries switch
    {
        [] => "no entries",
        [var only] => $"entry {only.Term}/{only.Index}",
        [var first, .., var last] => $"entries {first.Term}/{first.Index} to {last.Term}/{last.Index}",
    };

    /// <summary>A number of transactions.</summary>
    public static string Transactions(long count) => count == 1 ? "1 transaction" : $"{count} transactions";
}
