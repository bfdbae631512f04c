namespace Aurigraph.Live.Network;

/// <summary>The side that proves the secret of the cluster.</summary>
internal enum ProvingSide : byte
{
    /// <summary>The side that opened the connection.</summary>
    Dialling = 1,

    /// <summary>The side that accepted it.</summary>
    Listening = 2,

    /// <summary>Either side, by its certificate.</summary>
    Certificate = 3,
}
