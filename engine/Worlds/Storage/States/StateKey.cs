namespace Aurigraph.Storage.States;

/// <summary>The key of the ledger state.</summary>
internal static class StateKey
{
    public static ReadOnlySpan<byte> Bytes => "s"u8;
}
